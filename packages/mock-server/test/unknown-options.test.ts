// Every public function, method and control route that takes options throws for an unknown one.
import { describe, expect, it, onTestFinished } from 'vitest'
import { controlRoutes } from '../src/control/routes/http.ts'
import * as explore from '../src/explore/explore.ts'
import * as browser from '../src/hosts/browser.ts'
import * as http from '../src/hosts/http.ts'
import * as matchers from '../src/hosts/matchers.ts'
import * as msw from '../src/hosts/msw.ts'
import * as root from '../src/index.ts'
import type { KubeServer, KubeServerOptions } from '../src/index.ts'

/** Passes `extra` among otherwise valid options. */
type Call = (extra: object, server: KubeServer) => unknown

const user = { username: 'jane', groups: [] }
const rule = { level: 'Metadata' } as const
const run = (): void => {}

function create(options: KubeServerOptions = {}): KubeServer {
  const server = root.createKubeServer(options)
  onTestFinished(() => server.close())
  return server
}

async function closeLater(starting: Promise<{ close(): Promise<void> }>): Promise<void> {
  const started = await starting
  onTestFinished(() => started.close())
}

/** Calls a method whose type has no parameter for options. */
const untyped = (method: (...args: never) => unknown, ...args: unknown[]): unknown =>
  Reflect.apply(method, undefined, args)

/** The text before the first space is an export, or the path of a server's method. */
const CALLS: Readonly<Record<string, Call>> = {
  createKubeServer: (extra) => create(extra),
  'createKubeServer tuning': (extra) => create({ tuning: extra }),
  'createKubeServer tuning.history': (extra) => create({ tuning: { history: extra } }),
  'createKubeServer admissionPlugins': (extra) => create({ admissionPlugins: extra }),
  'createKubeServer customKinds': (extra) => create({ customKinds: [{ apiVersion: 'a.io/v1', kind: 'A', ...extra }] }),
  'createKubeServer user': (extra) => create({ user: { ...user, ...extra } }),
  'createKubeServer tokens': (extra) => create({ tokens: { secret: { ...user, ...extra } } }),
  'createKubeServer audit': (extra) => create({ audit: { rules: [rule], ...extra } }),
  'createKubeServer audit.rules': (extra) => create({ audit: { rules: [{ ...rule, ...extra }] } }),
  'createKubeServer audit.rules.resources': (extra) => create({ audit: { rules: [{ ...rule, resources: [extra] }] } }),
  'createKubeServer cluster': (extra) => create({ cluster: extra }),
  'createKubeServer cluster.delays': (extra) => create({ cluster: { delays: extra } }),
  'createKubeServer cluster.images': (extra) => create({ cluster: { images: { app: extra } } }),
  'createKubeServer cluster.nodes': (extra) => create({ cluster: { nodes: [extra] } }),
  'createKubeServer cluster.nodes.taints': (extra) =>
    create({ cluster: { nodes: [{ taints: [{ key: 'a', effect: 'NoSchedule', ...extra }] }] } }),
  MemoryKV: (extra) => new root.MemoryKV(extra),
  rbacRules: (extra, { journal }) => root.rbacRules(journal, { user: 'jane', ...extra }),

  serve: (extra) => closeLater(http.serve(extra)),
  'serve with a server': (extra, server) => closeLater(http.serve({ server, ...extra })),
  'serve tls': (extra) => closeLater(http.serve({ tls: { cert: '', key: '', ...extra } })),
  'serve clientCertificate': (extra) => closeLater(http.serve({ clientCertificate: { cert: '', key: '', ...extra } })),
  kubeHandlers: (extra, server) => msw.kubeHandlers(server, extra),
  setupKubeServer: (extra) => closeLater(msw.setupKubeServer(extra)),
  'setupKubeServer with a server': (extra, server) => closeLater(msw.setupKubeServer({ server, ...extra })),
  'setupKubeServer clusters': (extra, server) =>
    closeLater(msw.setupKubeServer({ clusters: [{ server, baseUrl: 'https://b.test', ...extra }] })),
  setupKubeBrowser: (extra) => closeLater(browser.setupKubeBrowser(extra)),
  toHaveReceivedRequest: (extra, server) => matchers.kubeMatchers.toHaveReceivedRequest(server, {}, extra),

  explore: (extra) => explore.explore({ run, ...extra }),
  'explore schedules': (extra) => explore.explore({ run, schedules: extra }),
  'explore server': (extra) => explore.explore({ run, server: extra }),
  'explore server.tuning': (extra) => explore.explore({ run, server: { tuning: extra } }),

  load: (extra, server) => server.load([], extra),
  dump: (extra, { dump }) => untyped(dump, 'pods', extra),
  'dump without a resource': (extra, { dump }) => untyped(dump, extra),
  'journal.entries': (extra, { journal }) => journal.entries(extra),
  'journal.writes': (extra, { journal }) => journal.writes(extra),
  'journal.format': (extra, { journal }) => journal.format(extra as never),
  'audit.events': (extra, { audit }) => audit.events(extra),

  'control.freeze': (extra, { control }) => control.freeze(extra),
  'control.deliver': (extra, { control }) => control.deliver(1, extra),
  'control.thaw': (extra, { control }) => control.thaw(extra),
  'control.lag': (extra, { control }) => control.lag(1, extra),
  'control.compact': (extra, { control }) => control.compact(extra),
  'control.restart': (extra, { control }) => control.restart(extra),
  'control.dropWatches': (extra, { control }) => control.dropWatches(extra),
  'control.latency': (extra, { control }) => control.latency(1, extra),
  'control.failNext': (extra, { control }) => control.failNext({ status: 500, ...extra }),
  'control.failNext match': (extra, { control }) => control.failNext({ status: 500, match: extra }),
  'control.failNext after a fault': (extra, { control }) => untyped(control.failNext, { status: 500 }, extra),
  'control.failNext after a function': (extra, { control }) => control.failNext(() => undefined, extra),
  'control.fail': (extra, { control }) => control.fail({ status: 500, ...extra }),
  'control.fail match': (extra, { control }) => control.fail({ status: 500, match: extra }),
  'control.fail after a fault': (extra, { control }) => untyped(control.fail, { status: 500 }, extra),
  'control.disruptNext': (extra, { control }) => control.disruptNext({ status: 500, ...extra }),
  'control.disruptNext match': (extra, { control }) => control.disruptNext({ status: 500, match: extra }),
  'control.disruptNext after a fault': (extra, { control }) => untyped(control.disruptNext, { status: 500 }, extra),
  'control.throttle': (extra, { control }) => control.throttle({ concurrency: 0, ...extra }),
  'control.throttle match': (extra, { control }) => control.throttle({ concurrency: 0, match: extra }),
  'control.throttle after its options': (extra, { control }) => untyped(control.throttle, { concurrency: 0 }, extra),

  'cluster.settled': (extra, { cluster }) => cluster.settled(extra),
  'cluster.registerImage': (extra) => create({ cluster: true }).cluster.registerImage('app', extra),
  'cluster.registerImage after a function': (extra, { cluster }) => untyped(cluster.registerImage, 'app', run, extra),
  'cluster.crashContainer': (extra, { cluster }) => cluster.crashContainer('a', extra),
  'cluster.holdPods': (extra, { cluster }) => cluster.holdPods(extra),
  'cluster.releasePods': (extra, { cluster }) => cluster.releasePods(extra),
  'cluster.failNode': (extra, { cluster }) => untyped(cluster.failNode, 'node-1', extra),
  'cluster.recoverNode': (extra, { cluster }) => untyped(cluster.recoverNode, 'node-1', extra),
  'cluster.setPodUsage': (extra, { cluster }) => cluster.setPodUsage('a', extra),
  'cluster.setNodeUsage': (extra, { cluster }) => cluster.setNodeUsage('node-1', extra),
}

const WITHOUT_OPTIONS = `blockRealClusters FakeClock isLoadError toHaveNoStaleReads
  handle handleControl fetch webSocket metrics reset ready onRestart close
  control.outage control.reset control.state control.caches control.snapshot control.restore
  control.applyDelayedWrites control.schedule control.clearFaults`.split(/\s+/)

function functionsOf(object: object, prefix = ''): string[] {
  return Object.entries(object).flatMap(([name, value]) => (typeof value === 'function' ? prefix + name : []))
}

it("the table names each function of the entry points, and each of a server's methods and controls", () => {
  const server = create()
  const callable = [
    ...functionsOf({ ...root, ...browser, ...explore, ...http, ...msw, ...matchers.kubeMatchers, ...server }),
    ...functionsOf(server.control, 'control.'),
    ...functionsOf(server.cluster, 'cluster.'),
  ]
  const listed = new Set([...Object.keys(CALLS).map((title) => title.split(' ')[0]), ...WITHOUT_OPTIONS])
  expect(callable.filter((name) => !listed.has(name))).toEqual([])
})

it.each(Object.entries(CALLS))('%s throws for an unknown option, and has no effect', async (_, call) => {
  const server = create()
  await expect(async () => call({ nonsense: 1 }, server)).rejects.toMatchObject({
    name: 'TypeError',
    message: expect.stringMatching(/: unknown option "nonsense"; (the options are|pass) \w+/),
  })
  expect(await server.control.state()).toMatchObject({ frozen: false, lagMs: 0 })
  expect(await server.fetch('/api/v1/pods')).toHaveProperty('status', 200)
})

it("a host's error names the host, and lists its own options too", async () => {
  await expect(http.serve({ prot: 1 } as object)).rejects.toThrow(
    /^serve: unknown option "prot"; .* port, .* cluster, /,
  )
  await expect(browser.setupKubeBrowser({ vai: 1 } as object)).rejects.toThrow(
    /^setupKubeBrowser: .* via, .* baseUrl, /,
  )
})

it.each(['storage', 'clock', 'journalLimit', 'initialResourceVersion', 'seed'])(
  'explore refuses the server option %s, which it sets itself',
  async (name) => {
    await expect(explore.explore({ run, server: { [name]: 1 } })).rejects.toThrow(`server.${name} cannot be set; `)
  },
)

it('an unknown option whose value is undefined passes', async () => {
  const extra: object = { nonsense: undefined }
  const server = create({ ...extra, tuning: extra })
  server.control.failNext({ ...extra, status: 418, match: extra })
  await server.load([], extra)
  expect(await server.fetch('/api/v1/pods')).toHaveProperty('status', 418)
})

it('a method without options works as the callback of map()', async () => {
  expect(await Promise.all(['pods', 'secrets'].map(create().dump))).toEqual([[], []])
})

describe('a control route', () => {
  const routes = controlRoutes()
    .filter((route) => !route.endsWith('*'))
    .map((route) => route.split(' '))

  it.each(routes)('%s %s returns 400 for an unknown argument', async (method, path) => {
    const response = await create().fetch(`${path}?nonsense=1`, { method })
    expect(response.status).toBe(400)
    expect(await response.text()).toMatch(/unknown option "nonsense"; (the options are|this route has no options)/)
  })

  it('does nothing if its body has an unknown argument', async () => {
    const server = create()
    await server.load({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a' } })
    const response = await server.fetch('/_freshread/reset', { method: 'POST', body: '{"resource":"pods"}' })
    expect(response.status).toBe(400)
    expect(await server.dump('secrets')).toHaveLength(1)
  })

  it("refuses a filter's field beside match", async () => {
    const body = '{"status":500,"verb":"get","match":{"resource":"pods"}}'
    const response = await create().fetch('/_freshread/failNext', { method: 'POST', body })
    expect(await response.text()).toBe('verb cannot be combined with match; move it into match\n')
  })

  it.each([
    ['kubectl/v1.37.0 (linux/amd64) kubernetes/abcdef0', 200],
    ['operator.test/v0.0.0 (linux/amd64) kubernetes/$Format', 200],
    ['curl/8.0', 400],
  ])('with a timeout parameter from %s returns %i', async (agent, status) => {
    const response = await create().fetch('/_freshread/state?timeout=5s', { headers: { 'user-agent': agent } })
    expect(response.status).toBe(status)
  })
})
