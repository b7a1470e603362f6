import { MemoryKV } from '@freshread/core'
import { yieldMacrotask } from '@freshread/core/apiserver'
import { expect, it, onTestFinished } from 'vitest'
import { allowWarning } from '../../../../../test/setup/warnings.ts'
import { plainPod, startCluster } from '../../../test/cluster.ts'
import { PATH, POST, REFUSED } from '../../../test/outage.ts'
import { explore } from '../../explore/explore.ts'
import { failureReport } from '../../hosts/failure-report.ts'
import { createKubeServer, FakeClock, type KubeServerOptions } from '../../index.ts'

const refused = { name: 'TypeError', message: 'fetch failed', cause: REFUSED }
const reset = { name: 'TypeError', cause: { code: 'ECONNRESET', syscall: 'read' } }

function start(options: KubeServerOptions = {}) {
  const clock = new FakeClock()
  const server = createKubeServer({ clock, ...options })
  onTestFinished(() => server.close())
  return { server, clock, control: server.control }
}

it('an outage refuses requests without recording them or consuming an injected fault', async () => {
  const { server, control } = start()
  control.failNext({ status: 503 })
  const end = control.outage()
  await expect(server.fetch(PATH, POST)).rejects.toMatchObject(refused)
  expect(server.journal.entries()).toEqual([])
  expect(failureReport(server)).toContain('An outage() has not ended')
  await end()
  expect((await server.fetch(PATH)).status).toBe(503)
})

it('ending an outage reloads the caches from storage, even if the call is not awaited', async () => {
  const { server, control } = start()
  await server.ready()
  control.freeze()
  await server.fetch(PATH, POST)
  void control.outage()()
  expect((await (await server.fetch(`${PATH}?resourceVersion=0`)).json()).items).toHaveLength(1)
  expect((await control.state()).frozen).toBe(true)
})

it('an outage resets the connections of a watch and of a read that waits for the cache', async () => {
  const { server, control } = start()
  const watch = await server.fetch(`${PATH}?watch=true`)
  const read = server.fetch(`${PATH}?resourceVersion=999999`)
  await yieldMacrotask()
  control.outage()
  await expect(read).rejects.toMatchObject(reset)
  await expect(watch.text()).rejects.toMatchObject({ ...reset, message: 'terminated' })
  expect(server.journal.entries().at(-1)).toMatchObject({ reason: 'NoResponse' })
})

it.each(['latency', 'responder', 'webhook'])('an outage discards a write that a %s was delaying', async (holder) => {
  const release = Promise.withResolvers<undefined>()
  let isHeld = holder === 'latency'
  const hold = () => {
    isHeld = true
    return release.promise
  }
  const { server, control, clock } = start({
    webhooks: {
      'a/b': (review) => hold().then(() => ({ ...review, response: { uid: review.request!.uid, allowed: true } })),
    },
  })
  await server.ready()
  if (holder === 'latency') control.latency(1000)
  else if (holder === 'responder') control.failNext(hold)
  else
    await server.load(`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: a }
webhooks:
  - name: a.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
    clientConfig: { service: { namespace: a, name: b } }
    rules: [{ apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [secrets] }]`)
  const write = server.fetch(PATH, POST)
  await expect.poll(() => isHeld).toBe(true)
  const end = control.outage()
  await expect(write).rejects.toMatchObject(reset)
  release.resolve(undefined)
  await clock.step(1000)
  await end()
  expect(await server.dump('secrets')).toEqual([])
})

it('an outage resets the connection of a write that waits for the cluster to start', async () => {
  const { server, control } = start({ cluster: true })
  const write = server.fetch(PATH, POST)
  const ended = control.outage()()
  await expect(write).rejects.toMatchObject(reset)
  await ended
  expect((await (await server.fetch(PATH)).json()).items).toEqual([])
})

it('a stored write fails with ECONNRESET if a responder then forwards it to a server that has an outage', async () => {
  const [{ server, control }, other] = [start(), start()]
  other.control.outage()
  control.failNext((request) => server.handle(request).then(() => other.server.handle(request)))
  await expect(server.fetch(PATH, POST)).rejects.toMatchObject({ cause: { code: 'ECONNRESET' } })
})

it('the server stays down until all overlapping outages end, despite repeated end calls and restarts', async () => {
  const { server, control } = start()
  const [first, second] = [control.outage(), control.outage()]
  await first()
  await first()
  await control.restart()
  await expect(server.fetch(PATH)).rejects.toMatchObject(refused)
  await second()
  await server.fetch(`${PATH}?watch=true`)
  await second()
  expect((await control.state()).watches).toBe(1)
})

it.each(['reset', 'clearFaults'] as const)(
  '%s ends current outages, but not an outage that starts right after the call',
  async (method) => {
    const { server, control } = start({ cluster: true })
    await server.ready()
    const end = control.outage()
    control.outage()
    await control[method]()
    expect((await server.fetch(PATH)).status).toBe(200)
    const cleared = control[method]()
    control.outage()
    await Promise.all([cleared, end()])
    await expect(server.fetch(PATH)).rejects.toMatchObject(refused)
  },
)

it.each(['before', 'during'])('close() leaves no timer if it is called %s the end of an outage', async (when) => {
  const storage = new MemoryKV()
  onTestFinished(() => storage.close())
  const { server, control, clock } = start({ storage })
  await server.ready()
  const end = control.outage()
  await Promise.all(when === 'before' ? [server.close(), end()] : [end(), server.close()])
  expect(clock.pendingTimers).toBe(0)
  expect(() => control.outage()).toThrow('outage: the server is closed')
})

it.each([false, true])('pods keep running through an outage (visibleTraffic: %s) [slow]', async (visibleTraffic) => {
  if (visibleTraffic) allowWarning('fetch failed')
  const { kube, api, list, settled, clock } = await startCluster({ visibleTraffic })
  await api('pods').create(plainPod('a'))
  await settled()
  const [before] = await list('pods')
  const end = kube.control.outage()
  await kube.load(plainPod('b'))
  await clock.step(600_000)
  await expect(kube.fetch(PATH)).rejects.toMatchObject(refused)
  await end()
  await api('pods').create(plainPod('c'))
  // The cluster's clients back off after a refusal.
  if (visibleTraffic) await clock.step(60_000)
  await settled()
  const running = { status: { phase: 'Running' } }
  expect(await list('pods')).toMatchObject([before, running, running])
})

it('outage() throws inside explore()', async () => {
  const exploring = explore({ setup: (server) => void server.control.outage(), run() {}, eventually() {} })
  await expect(exploring).rejects.toThrow('outage() is not supported')
})

it('outage() throws if it is given a duration', async () => {
  const server = createKubeServer()
  expect(() => Reflect.apply(server.control.outage, undefined, [3000])).toThrow('call the function that it returns')
  await server.close()
})
