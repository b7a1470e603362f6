import { expect, it } from 'vitest'
import { ApplyError } from '../api/apply/apply-manifests.ts'
import { isApplyError, isJobFailedError, isKubeError } from './error-guards.ts'
import { KubeError } from '../api/kube-error.ts'
import { JobFailedError } from '../workloads/wait/wait-for.ts'

it.each([
  [isKubeError, new KubeError(404, undefined)],
  [isApplyError, new ApplyError([], [])],
  [isJobFailedError, new JobFailedError({})],
])('%o accepts an error of another copy of the class, but not a namesake', (guard, error) => {
  const copy = Object.assign(new Error(), error)
  const namesake = Object.assign(new Error(), { name: error.name })
  expect([error, copy, namesake, error.name, null].map((value) => guard(value))).toEqual([
    true,
    true,
    false,
    false,
    false,
  ])
})
