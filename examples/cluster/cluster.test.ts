import { FreshReadSession, KubeClient } from '@freshread/client'
import { createKubeServer, FakeClock, type Images } from '@freshread/mock-server'
import { afterAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { deploy } from './deploy.ts'
import { runJob } from './run-job.ts'

const images: Images = {
  migrate: ({ command, stdout }) => stdout.write(`migrated to ${command.at(-1)}\n`),
  'web:2': () => {
    throw new Error('DATABASE_URL is not set')
  },
}

const clock = new FakeClock()
const server = createKubeServer({ clock, cluster: { images } })
const kube = new KubeClient({
  baseURL: 'https://cluster.test',
  fetch: server.fetch,
  session: new FreshReadSession({ clock }),
})
beforeEach(() => server.control.reset())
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
