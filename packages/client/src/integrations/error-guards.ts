// These guards check an error's shape, because a process can load both the ES module and the CommonJS copy of a class.
import type { ApplyError } from '../api/apply/apply-manifests.ts'
import type { KubeError } from '../api/kube-error.ts'
import type { JobFailedError } from '../workloads/wait/wait-for.ts'
import { fieldsOf } from '../lib/thrown.ts'

/**
 * Whether an error is a {@link KubeError}. Unlike `instanceof`, this recognizes one from another copy of the package.
 *
 * @example
 * ```ts
 * if (isKubeError(error) && error.reason === 'Invalid') console.log(error.message)
 * ```
 */
export function isKubeError(error: unknown): error is KubeError {
  const { name, code, reason } = fieldsOf(error)
  return name === 'KubeError' && typeof code === 'number' && typeof reason === 'string'
}

/**
 * Whether an error is an {@link ApplyError}, from any copy of the package.
 *
 * @example
 * ```ts
 * if (isApplyError(error)) console.log(error.failures.map(({ object }) => object.kind))
 * ```
 */
export function isApplyError(error: unknown): error is ApplyError {
  const { name, failures, applied } = fieldsOf(error)
  return name === 'ApplyError' && Array.isArray(failures) && Array.isArray(applied)
}

/**
 * Whether an error is a {@link JobFailedError}, from any copy of the package.
 *
 * @example
 * ```ts
 * if (isJobFailedError(error)) console.log(error.job.metadata?.name)
 * ```
 */
export function isJobFailedError(error: unknown): error is JobFailedError {
  const { name, job } = fieldsOf(error)
  return name === 'JobFailedError' && job !== undefined
}
