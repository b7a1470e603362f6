// How to run the guide's rows and read their results.
//
// A new row usually needs nothing here: both sides run with VARIABLES, and their results and the clusters' objects are
// compared. Add a scenario if the row needs other variables, or if its two sides deliver their results in different forms.
import { once } from 'node:events'
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { PassThrough } from 'node:stream'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished, vi } from 'vitest'
import { deleteManifests, execInPod } from '../../../packages/client/src/index.ts'
import type { Cluster } from './cluster.ts'

// oxlint-disable-next-line typescript/no-explicit-any -- the values come from code in the guide
export type Value = any

export interface Side extends Cluster {
  /** Runs the row's code. For kubectl, it resolves to the output. */
  readonly run: (variables?: object) => Promise<Value>
  /** Evaluates an expression with this side's clients. */
  readonly evaluate: (code: string) => Promise<Value>
  /** Waits until kubectl's output matches `pattern`, and returns the match. */
  readonly printed: (pattern: RegExp) => Promise<RegExpExecArray>
}

type Observe = (side: Side) => Promise<unknown>

export interface Scenario {
  /** Matches the row's first cell. */
  readonly row: RegExp
  readonly before: Observe
  readonly after: Observe
}

export const VARIABLES = {
  name: 'web',
  container: 'sidecar',
  labelSelector: 'app=web',
  operations: [{ op: 'add', path: '/metadata/labels/tier', value: 'front' }],
  group: 'example.com',
  version: 'v1',
  plural: 'widgets',
  path: '/api/v1/namespaces/default/pods',
  command: ['sh', '-c', 'ls /srv; echo failed >&2; exit 3'],
  localDir: 'site',
  podDir: '/srv',
  file: 'other-kubeconfig',
  context: 'other',
}

const POD = { apiVersion: 'v1', kind: 'Pod' }
const NEW_POD = { ...POD, metadata: { name: 'new' }, spec: { containers: [{ name: 'main', image: 'app' }] } }
const WAIT = { timeout: 10_000 }

const both = (row: RegExp, observe: Observe): Scenario => ({ row, before: observe, after: observe })
const podsOf = ({ kube }: Side) => kube.resource('v1', 'pods', { namespace: 'default' })

/** Adds the context `other` to the default kubeconfig, and writes a second kubeconfig that selects it. */
function addContext(): { text: string } {
  const original = readFileSync('kubeconfig', 'utf8')
  const name = /^current-context: (.*)$/m.exec(original)![1]
  const context = `{ name: other, context: { cluster: ${name}, user: ${name}, namespace: other } }`
  const extended = original.replace(/^contexts:\n( *)/m, `contexts:\n$1- ${context}\n$1`)
  const selected = extended.replace(/^current-context: .*$/m, 'current-context: other')
  writeFileSync('kubeconfig', extended)
  writeFileSync(VARIABLES.file, selected)
  return { text: selected }
}

/** Runs the row with a current context whose namespace is not `default`. */
function inOtherContext(observe: Observe): Observe {
  return (side) => {
    writeFileSync('kubeconfig', addContext().text)
    return observe(side)
  }
}

/**
 * A scenario for a row that reads `variable`. The expressions `before` and `after` fetch its value with each client.
 */
function reading(row: RegExp, variable: string, before: string, after: string): Scenario {
  const observe =
    (source: string): Observe =>
    async ({ run, evaluate }) => {
      const value = await run({ [variable]: await evaluate(source) })
      expect(value).toBeTruthy()
      if (value instanceof Date) return { isValidDate: !Number.isNaN(value.getTime()) }
      // Compare only a continue token's start key, because the token also contains a resourceVersion.
      return variable === 'page' ? JSON.parse(atob(value)).start : value
    }
  return { row, before: observe(before), after: observe(after) }
}

/** Changes a pod once `events` shows that the watch is open, and returns the events of the two standalone pods. */
async function eventsOfChange(side: Side, events: string[]): Promise<string[]> {
  const ofStandalonePods = () => events.filter((event) => !event.includes('api-')).sort()
  await vi.waitFor(() => expect(ofStandalonePods()).toHaveLength(2), WAIT)
  await podsOf(side).patch('web', { metadata: { labels: { tier: 'front' } } })
  await vi.waitFor(() => expect(ofStandalonePods()).toHaveLength(3), WAIT)
  return ofStandalonePods()
}

async function informerEvents(side: Side): Promise<string[]> {
  const events: string[] = []
  const informer = await side.run({ list: await side.evaluate('() => core.listNamespacedPod({ namespace })') })
  for (const type of ['add', 'update']) informer.on(type, (pod: Value) => events.push(`${type} ${pod.metadata.name}`))
  // client-node reports its own stop as an error.
  informer.on('error', () => {})
  await informer.start()
  return eventsOfChange(side, events).finally(() => informer.stop())
}

/** Runs the copy, and polls the container's /srv until the files arrive, because client-node does not wait for them. */
function copiedToPod(container: string): Observe {
  return async (side) => {
    await side.run()
    return vi.waitFor(async () => {
      const script = 'ls /srv; cat /srv/index.html /srv/site/index.html'
      const { stdout } = await execInPod(podsOf(side), 'web', ['sh', '-c', script], { container })
      expect(stdout).toContain('Welcome')
      return stdout
    }, WAIT)
  }
}

async function copiedFromPod({ run }: Side): Promise<string[]> {
  await run()
  await vi.waitFor(() => expect(readFileSync('site/sidecar.txt', 'utf8')).toBe('sidecar'), WAIT)
  return globSync('site/**').sort()
}

/** Checks that the row's code waits while the containers are not ready, and returns once they are. */
async function waitsForReadiness({ run, server, setReady }: Side): Promise<string> {
  await setReady(false)
  const reads = () => server.journal.entries({ verb: 'watch' }).length
  const earlier = reads()
  let isReady = false
  const ended = run().then(() => isReady)
  await vi.waitFor(() => expect(reads()).toBeGreaterThan(earlier), WAIT)
  isReady = true
  await setReady(true)
  expect(await ended).toBe(true)
  return 'waited'
}

const download = async (url: string): Promise<string> => (await fetch(url)).text()

async function forwardedResponse({ run }: Side): Promise<string> {
  const forward = await run()
  return download(forward.url).finally(() => forward.close())
}

export const scenarios: readonly Scenario[] = [
  both(/^kubeConfig\.getContexts/, async ({ run }) =>
    (await run(addContext())).map(({ name }: Value) => name).toSorted(),
  ),
  {
    row: /^kubeConfig\./,
    async before({ run, evaluate }) {
      await run(addContext())
      const namespace = `kubeConfig.getContextObject(kubeConfig.currentContext).namespace ?? 'default'`
      return evaluate(`kubeConfig.makeApiClient(CoreV1Api).readNamespacedPod({ name, namespace: ${namespace} })`)
    },
    async after({ run }) {
      const kube = await run(addContext())
      return (await kube.kind('v1', 'Pod')).get('web').finally(() => kube.close())
    },
  },

  both(/^core\.list.*limit/, async ({ run }) => (await run()).items.length),
  both(/^core\.deleteCollection/, async ({ run }) => void (await run())),
  {
    // As the guide says, only FreshRead sets apiVersion and kind on list items.
    row: /^core\.list|^new Metrics/,
    async before({ run }) {
      const list = await run()
      const type = { apiVersion: list.apiVersion, kind: list.kind.replace(/List$/, '') }
      return { ...list, items: list.items.map((item: object) => ({ ...item, ...type })) }
    },
    after: ({ run }) => run(),
  },
  both(/^core\.create/, ({ run }) => run({ body: structuredClone(NEW_POD) })),
  both(
    /^objects\.create/,
    inOtherContext(({ run }) => run({ body: structuredClone(NEW_POD) })),
  ),
  {
    // Each client writes the object that it read.
    row: /^core\.replace/,
    before: async ({ run, evaluate }) => run(relabelled(await evaluate('core.readNamespacedPod({ name, namespace })'))),
    after: async ({ run, evaluate }) => run(relabelled(await evaluate('pods.get(name)'))),
  },
  both(/^custom\.replace/, async ({ run, kube }) => {
    const widget = await kube.resource('example.com/v1', 'widgets', { namespace: 'default' }).get('web')
    return run({ body: { ...widget, status: { phase: 'Done' } } })
  }),
  both(/^objects\.patch/, async ({ run }) => {
    // Only a strategic merge patch keeps the other container.
    const spec = { containers: [{ name: 'main', image: 'app:2' }] }
    const patch = (metadata: object) => run({ body: { ...POD, metadata, spec } })
    // The body selects the object.
    return [await patch({ name: 'web' }), await patch({ name: 'db' }), await patch({ name: 'web', namespace: 'other' })]
  }),

  {
    row: /^new Watch/,
    async before(side) {
      const events: string[] = []
      const onEvent = (type: string, pod: Value) => events.push(`${type} ${pod.metadata.name}`)
      const watch = await side.run({ onEvent, onDone: () => {} })
      return eventsOfChange(side, events).finally(() => watch.abort())
    },
    async after(side) {
      const events: string[] = []
      const observed = eventsOfChange(side, events)
      for await (const { type, object } of await side.run()) {
        events.push(`${type} ${object.metadata.name}`)
        if (type === 'MODIFIED') break
      }
      return observed
    },
  },
  both(/^makeInformer/, informerEvents),
  {
    row: /^new Exec/,
    async before({ run }) {
      const [stdout, stderr] = [new PassThrough(), new PassThrough()]
      const status: Value = await new Promise((onStatus, reject) => run({ stdout, stderr, onStatus }).catch(reject))
      const exitCode = Number(status.details.causes[0].message)
      return { exitCode, stdout: await text(stdout.end()), stderr: await text(stderr.end()) }
    },
    after: ({ run }) => run(),
  },
  {
    row: /^new Log.*follow/,
    async before(side) {
      const stdout = new PassThrough()
      await side.run({ stdout })
      await podsOf(side).delete('web')
      return (await text(stdout)).trimEnd().split('\n')
    },
    async after(side) {
      const lines: string[] = []
      for await (const line of await side.run()) if (lines.push(line) === 1) await podsOf(side).delete('web')
      return lines
    },
  },
  {
    row: /^new Log/,
    async before({ run }) {
      const stdout = new PassThrough()
      await run({ stdout })
      return text(stdout)
    },
    after: ({ run }) => run(),
  },
  both(/cpToPod/, copiedToPod('sidecar')),
  both(/cpFromPod/, copiedFromPod),
  {
    row: /^new PortForward/,
    async before({ run }) {
      const listener = createServer((socket) => void run({ socket })).listen(0, '127.0.0.1')
      onTestFinished(() => void listener.close())
      await once(listener, 'listening')
      return download(`http://127.0.0.1:${(listener.address() as AddressInfo).port}`)
    },
    after: forwardedResponse,
  },

  reading(
    /\berror\b/,
    'error',
    `core.readNamespacedPod({ name: 'missing', namespace }).catch((error) => error)`,
    `pods.get('missing').catch((error) => error)`,
  ),
  reading(/^pod\./, 'pod', 'core.readNamespacedPod({ name, namespace })', 'pods.get(name)'),
  reading(
    /^ingressRule\./,
    'ingressRule',
    '(await kubeConfig.makeApiClient(NetworkingV1Api).readNamespacedNetworkPolicy({ name, namespace })).spec.ingress[0]',
    `(await kube.resource('networking.k8s.io/v1', 'networkpolicies', { namespace }).get(name)).spec.ingress[0]`,
  ),
  reading(
    /^limit\./,
    'limit',
    `(await core.readNamespacedLimitRange({ name, namespace: 'limited' })).spec.limits[0]`,
    `(await kube.resource('v1', 'limitranges', { namespace: 'limited' }).get(name)).spec.limits[0]`,
  ),
  reading(
    /^page\./,
    'page',
    `core.listNamespace({ limit: 1 })`,
    `for await (const page of kube.resource('v1', 'namespaces').list({ limit: 1 })) return page`,
  ),
  reading(
    /^schema\./,
    'schema',
    '(await kubeConfig.makeApiClient(ApiextensionsV1Api).listCustomResourceDefinition()).items[0].spec.versions[0].schema.openAPIV3Schema',
    `(await kube.resource('apiextensions.k8s.io/v1', 'customresourcedefinitions').list().all()).items[0].spec.versions[0].schema.openAPIV3Schema`,
  ),

  {
    row: /^kubectl get .*-o json$/,
    before: async ({ run }) => JSON.parse(await run()).items,
    after: async ({ run }) => (await run()).items,
  },
  both(/^kubectl (wait|rollout status)/, waitsForReadiness),
  both(/^kubectl logs/, ({ run }) => run()),
  { row: /^kubectl exec/, before: ({ run }) => run(), after: async ({ run }) => (await run()).stdout },
  both(/^kubectl cp/, copiedToPod('main')),
  {
    row: /^kubectl port-forward/,
    async before({ run, printed }) {
      // kubectl port-forward runs until the test ends, so wait only for the address that it prints.
      const [address] = await Promise.race([printed(/127\.0\.0\.1:\d+(?= )/), run()])
      return download(`http://${address}`)
    },
    after: forwardedResponse,
  },

  both(/^kubectl delete -f/, async ({ kube, run }) => {
    const manifests = readFileSync('app.yaml')
    const remaining = async (): Promise<number> => (await deleteManifests(kube, manifests, { dryRun: 'All' })).length
    await kube.apply(manifests, { fieldManager: 'test' })
    const before = await remaining()
    await run()
    return { before, after: await remaining() }
  }),

  both(
    /^kubectl delete pod/,
    inOtherContext(async ({ run }) => void (await run())),
  ),
  both(/^kubectl label/, async (side) => {
    await podsOf(side).patch('web', { metadata: { labels: { tier: 'back' } } })
    await side.run()
  }),
  // kubectl has applied an earlier version.
  both(/^kubectl apply/, async ({ kube, run }) => {
    const earlier = readFileSync('app.yaml', 'utf8').replace('size: 2', 'size: 1, dropped: true')
    await kube.apply(earlier, { fieldManager: 'kubectl' })
    await run()
  }),

  // After a write, kubectl prints only a confirmation. Ignore the output, and compare only the stored objects.
  both(/^kubectl /, async ({ run }) => void (await run())),
  both(/^/, ({ run }) => run()),
]

function relabelled(pod: Value): { body: unknown } {
  pod.metadata.labels.tier = 'front'
  return { body: pod }
}
