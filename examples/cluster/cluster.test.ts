import { evictPod, FreshReadSession, KubeClient } from '@freshread/client'
import { createKubeServer, FakeClock, type Images } from '@freshread/mock-server'
import { afterAll, afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { deploy } from './deploy.ts'
import { runJob } from './run-job.ts'

const images: Images = {
  migrate: ({ command, stdout }) => stdout.write(`migrated to ${command.at(-1)}\n`),
  counter: async ({ stdout, sleep }) => {
    for (let count = 0; count < 40; count++) {
      stdout.write(`${count}\n`)
      await sleep(500)
    }
  },
  'web:2': () => {
    throw new Error('DATABASE_URL is not set')
  },
}

const clock = new FakeClock()
const server = createKubeServer({ clock, cluster: { images } })
let kube: KubeClient
beforeEach(async () => {
  await server.control.reset()
  const session = new FreshReadSession({ defaults: '2027-01', clock, random: () => 0.5 })
  kube = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch, session })
})
afterEach(() => kube.session.close())
afterAll(() => server.close())

async function podStates() {
  await server.cluster.settled()
  const { items } = await kube.resource('v1', 'pods', { namespace: 'default' }).list().all()
  return items
    .flatMap(({ status }) => status?.containerStatuses ?? [])
    .map(({ image, state }) => `${image} ${state?.waiting?.reason ?? Object.keys(state!)}`)
    .sort()
}

it('returns the log of a Job, and leaves no pod behind', async () => {
  expect(await runJob(kube, 'migrate:1', ['up', 'v7'])).toEqual({ exitCode: 0, log: 'migrated to v7\n' })
  expect(await podStates()).toEqual([])
})

it('returns the exit code of a failed Job', async () => {
  expect(await runJob(kube, 'busybox', ['sh', '-c', 'echo a; exit 3'])).toEqual({ exitCode: 3, log: 'a\n' })
})

async function startCounter(options = {}) {
  const lines: string[] = []
  const result = runJob(kube, 'counter', ['count'], { ...options, onLine: (line) => lines.push(line) })
  result.catch(() => {})
  await expect.poll(() => lines, { timeout: 10_000 }).toEqual(['0'])
  return { lines, result }
}

it.each([5000, 30_000])('streams the log, and loses no line in an outage of %i ms', async (outageMs) => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue()
  onTestFinished(() => warn.mockRestore())
  const { lines, result } = await startCounter()
  await clock.step(2000)
  const endOutage = server.control.outage()
  await clock.step(outageMs)
  expect(lines.length).toBeLessThan(6)
  await endOutage()
  await clock.step(90_000)
  expect((await result).exitCode).toBe(0)
  expect(lines).toEqual(Array.from({ length: 40 }, (_, count) => String(count)))
  expect(warn).not.toHaveBeenCalledWith(expect.stringContaining('lost'))
})

it('deletes a Job that times out', async () => {
  const { result } = await startCounter({ timeoutMs: 3000 })
  await clock.step(3000)
  await expect(result).rejects.toThrow('Timed out after 3000 ms waiting for the logs of Job default/task-')
  expect(await podStates()).toEqual([])
})

it('deletes a Job that is cancelled', async () => {
  const cancel = new AbortController()
  const { result } = await startCounter({ signal: cancel.signal })
  cancel.abort(new Error('Cancelled'))
  await expect(result).rejects.toThrow('Cancelled')
  expect(await podStates()).toEqual([])
})

it('reports an eviction as an error', async () => {
  const { result } = await startCounter()
  const pods = kube.resource('v1', 'pods', { namespace: 'default' })
  await evictPod(pods, (await pods.list().all()).items[0]!.metadata!.name!)
  await clock.step(5000)
  await expect(result).rejects.toMatchObject({ failure: { reason: 'EvictionByEvictionAPI' } })
})

it('rolls back an image that crashes, while the old pods keep running', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue()
  onTestFinished(() => warn.mockRestore())
  await server.load(`
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: default }
spec:
  replicas: 2
  progressDeadlineSeconds: 15
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: 'web:1' }] }
`)
  await server.cluster.settled()

  const failure = deploy(kube, 'web', 'web:2').catch((error: Error) => error.message)
  await expect
    .poll(podStates, { timeout: 10_000 })
    .toEqual(['web:1 running', 'web:1 running', 'web:2 CrashLoopBackOff'])

  await clock.step(29_000)
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('is stuck after 3 s: CrashLoopBackOff'))
  expect(await failure).toBe('web:2 did not become ready; rolled back to web:1')
  expect(await podStates()).toEqual(['web:1 running', 'web:1 running'])
})
