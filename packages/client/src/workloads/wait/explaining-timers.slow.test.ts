// This fakes the global timers for two real seconds. In a shared process, it would also count other files' timers.
import { expect, it, onTestFinished, vi } from 'vitest'
import { KubeClient } from '../../api/kube-client.ts'
import { waitForJob } from './wait-for.ts'

const failedJob = {
  kind: 'Job',
  metadata: { name: 'a', namespace: 'default', uid: 'owner', resourceVersion: '5', generation: 1 },
  spec: { selector: { matchLabels: { app: 'a' } }, template: {} },
  status: { conditions: [{ type: 'Failed', status: 'True' }] },
}

it("a wait's error arrives if an explaining read never ends, and the fake timers stand still", async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const fetch = async (url: string) =>
    url.endsWith('/jobs/a') ? Response.json(failedJob) : new Promise<never>(() => {})
  const jobs = new KubeClient({ baseURL: 'http://kube.test', fetch }).resource('batch/v1', 'jobs').in('default')
  await expect(waitForJob(jobs, 'a')).rejects.toHaveProperty('code', 'ERR_JOB_FAILED')
  expect(vi.getTimerCount()).toBe(0)
})
