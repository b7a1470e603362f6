// How a wait ends if some of its requests never succeed.
import { isTooManyRequests } from '@freshread/core'
import { isNotFound } from '@freshread/core/apiserver'
import { expect, it } from 'vitest'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { waitFor, waitForJob } from './wait-for.ts'

const FAILED_JOB = {
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'a', namespace: 'n', uid: 'u', resourceVersion: '1' },
  spec: { selector: { matchLabels: { job: 'a' } } },
  status: { conditions: [{ type: 'Failed', status: 'True', reason: 'BackoffLimitExceeded' }] },
}

it.each([
  [600_000, {}, 60_000, 503],
  [600_000, {}, 105_000, 429],
  [Infinity, { waitForServerMs: 5000 }, 30_000, 503],
  [600_000, { waitForServerMs: 90_000 }, 90_000, 503],
  [20_000, { waitForServerMs: 90_000 }, 20_000, 503],
])(
  'waitForJob with %d ms and %j looks for the exit code for %i ms of %i',
  async (timeoutMs, options, limitMs, status) => {
    const { kube, clock } = stubClient(
      ({ pathname }) => (pathname.endsWith('/jobs/a') ? Response.json(FAILED_JOB) : statusResponse(status)),
      options,
    )
    const wait = track(waitForJob(kube.resource('batch/v1', 'jobs', { namespace: 'n' }), 'a', { timeoutMs }))
    await clock.step(limitMs - 10_000)
    expect(wait.state).toBe('pending')
    await clock.step(10_000)
    expect(wait.state).toContain('BackoffLimitExceeded')
  },
)

const FAILED_POD = {
  metadata: { name: 'p', uid: 'p', ownerReferences: [FAILED_JOB.metadata] },
  status: { phase: 'Failed', containerStatuses: [{ name: 'c', state: { terminated: { exitCode: 3 } } }] },
}

it.each([
  { status: 429, seconds: 32, times: 1, exitCode: 3, withinMs: 48_000 },
  { status: 503, seconds: 32, times: 1, exitCode: 3, withinMs: 48_000 },
  { status: 429, seconds: 60, times: 1, exitCode: 3, withinMs: 90_000 },
  { status: 429, seconds: 18, times: 2, exitCode: 3, withinMs: 54_000 },
  { status: 429, seconds: 50, times: 3, exitCode: undefined, withinMs: 150_000 },
  { status: 429, seconds: 106, times: 1, exitCode: undefined, withinMs: 0 },
])(
  'waitForJob reports the exit code $exitCode if its pod list gets $times of $status with Retry-After: $seconds',
  async ({ status, seconds, times, exitCode, withinMs }) => {
    let lists = 0
    const { kube, clock } = stubClient(({ pathname }) => {
      if (pathname.endsWith('/jobs/a')) return Response.json(FAILED_JOB)
      if (!pathname.endsWith('/pods')) return Response.json({ items: [] })
      if (lists++ < times) return new Response('', { status, headers: { 'retry-after': String(seconds) } })
      return Response.json({ items: [FAILED_POD] })
    })
    const jobs = kube.resource('batch/v1', 'jobs', { namespace: 'n' })
    const failed = waitForJob(jobs, 'a', { timeoutMs: 600_000 }).catch((error) => error)
    await clock.step(withinMs)
    expect((await failed).failure.exitCode).toBe(exitCode)
  },
)

it.each([
  [404, isNotFound],
  [429, isTooManyRequests],
])("core's guards do not mistake a timeout for its last failure, a %i", async (status, guard) => {
  const { kube, clock } = stubClient(() => statusResponse(status))
  const widgets = kube.resource('example.com/v1', 'widgets', { namespace: 'n' })
  const failed = waitFor(widgets, 'a', Boolean, { timeoutMs: 5000 }).catch((error) => error)
  await clock.step(5000)
  const timeout = await failed
  expect(guard(timeout)).toBe(false)
  expect(guard(new Error('wrapped', { cause: timeout }))).toBe(false)
  expect(guard(timeout.cause)).toBe(true)
  const ownTimeout = Object.assign(new Error('Timed out after 1 s'), { name: 'TimeoutError', cause: timeout.cause })
  expect(guard(ownTimeout)).toBe(true)
})
