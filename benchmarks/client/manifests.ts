// The client's CPU time for `kube.apply()` and for pruning, as multiples of the same client's plain patches and deletes.
// The mock server runs in another process. `--input mixed` uses four kinds of about 4 kB in ten namespaces instead of small
// ConfigMaps, and `--yaml` passes them as text.
//   pnpm bench manifests [--sizes 30,1000,3000] [--rounds 5] [--input configmaps] [--yaml]
import { fork } from 'node:child_process'
import { once } from 'node:events'
import type { KubeObject } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { formatManifests } from '@freshread/client/yaml'
import { planApply } from '../../packages/client/src/api/apply/apply-manifests.ts'
import { readOptions } from '../../scripts/options.ts'
import { formatQuartiles, median } from '../statistics.ts'

type Step = 'patches' | 'deletes' | 'apply' | 'checks' | 'apply with prune' | 'prune'

const BASELINES: readonly (readonly [step: Step, baseline: Step])[] = [
  ['apply', 'patches'],
  ['apply with prune', 'patches'],
  ['checks', 'patches'],
  ['prune', 'deletes'],
]
const NAMESPACES: readonly string[] = Array.from({ length: 10 }, (_, index) => `team-${index}`)
const INPUTS: Readonly<Record<string, (index: number) => KubeObject>> = {
  configmaps: smallConfigMap,
  mixed: mixedObject,
}
/** A round repeats a small input until it has this many objects, because one garbage collection would dominate it. */
const MIN_OBJECTS_PER_ROUND = 600

const { values } = readOptions({
  options: {
    sizes: { type: 'string', default: '30,1000,3000' },
    rounds: { type: 'string', default: '5' },
    input: { type: 'string', default: 'configmaps' },
    yaml: { type: 'boolean', default: false },
  },
})
const objectAt = INPUTS[values.input]
if (!objectAt) throw new TypeError(`--input must be configmaps or mixed, got ${values.input}`)

const server = fork(new URL('mock-process.ts', import.meta.url))
const [kubeconfig] = (await once(server, 'message')) as [string]
const kube = connect({ config: kubeconfig })
const fieldManager = 'benchmark'
const pruning = { fieldManager, namespace: 'default', prune: { applySet: 'benchmark' } }
await kube.apply(
  NAMESPACES.map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })),
  { fieldManager },
)

await runRound(MIN_OBJECTS_PER_ROUND)
const rows: object[] = []
for (const size of values.sizes.split(',').map(Number)) {
  const rounds: Record<Step, number>[] = []
  for (let round = 0; round < Number(values.rounds); round++) rounds.push(await runRound(size))
  for (const [step, baseline] of BASELINES) {
    const ratios = rounds.map((times) => times[step] / times[baseline])
    const ms = (name: Step): number => Number(median(rounds.map((times) => times[name])).toFixed(1))
    rows.push({
      objects: size,
      step,
      ms: ms(step),
      baseline,
      'its ms': ms(baseline),
      ratio: formatQuartiles(ratios, 2),
    })
  }
}
console.table(rows)
await kube.close()
server.disconnect()

/** Returns the CPU time of each step, in milliseconds. Every step sends one request at a time, and every write creates or deletes. */
async function runRound(size: number): Promise<Record<Step, number>> {
  const objects = Array.from({ length: size }, (_, index) => objectAt!(index))
  const input = values.yaml ? formatManifests(objects) : objects
  const targets = await Promise.all(
    objects.map(async (object) => {
      const { name, namespace } = object.metadata as { name: string; namespace: string }
      return { object, name, resource: await kube.kind(object.apiVersion!, object.kind!, { namespace }) }
    }),
  )
  const patchAll = async (): Promise<void> => {
    for (const { resource, name, object } of targets) await resource.patch(name, object, 'apply', { fieldManager })
  }
  const deleteAll = async (): Promise<void> => {
    for (const { resource, name } of targets) await resource.delete(name)
  }

  const repeats = Math.ceil(MIN_OBJECTS_PER_ROUND / size)
  const times = { patches: 0, deletes: 0, apply: 0, checks: 0, 'apply with prune': 0, prune: 0 }
  const measure = async (step: Step, run: () => Promise<unknown>): Promise<void> => {
    const before = process.cpuUsage()
    await run()
    const { user, system } = process.cpuUsage(before)
    times[step] += (user + system) / 1000 / repeats
  }
  for (let repeat = 0; repeat < repeats; repeat++) {
    await measure('patches', patchAll)
    await measure('deletes', deleteAll)
    await measure('apply', () => kube.apply(input, { fieldManager }))
    await deleteAll()
    await measure('checks', () => planApply('apply', kube, input, pruning))
    await measure('apply with prune', () => kube.apply(input, pruning))
    // Pruning refuses an empty input, so one other object stays in the set.
    await measure('prune', () => kube.apply(smallConfigMap(-1), pruning))
    const { resource, name } = targets[0]!
    if (await resource.get(name, { ignoreNotFound: true })) throw new Error(`Pruning has kept ${name}`)
  }
  return times
}

function smallConfigMap(index: number): KubeObject {
  const metadata = { name: `settings-${index}`, namespace: 'default' }
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { key: 'value' } } as KubeObject
}

function mixedObject(index: number): KubeObject {
  const labels = { app: `app-${index}` }
  const metadata = { name: labels.app, namespace: NAMESPACES[Math.floor(index / 4) % NAMESPACES.length]!, labels }
  const env = Array.from({ length: 60 }, (_, key) => ({ name: `KEY_${key}`, value: crypto.randomUUID() }))
  const data = Object.fromEntries(env.map(({ name, value }) => [name, value]))
  const template = { metadata: { labels }, spec: { containers: [{ name: 'app', image: 'app:1', env }] } }
  const rules = env.map(({ value }) => ({
    apiGroups: [''],
    resources: ['pods'],
    verbs: ['get'],
    resourceNames: [value],
  }))
  const kinds = [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata, data },
    { apiVersion: 'v1', kind: 'Secret', metadata, stringData: data },
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { selector: { matchLabels: labels }, template } },
    { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'Role', metadata, rules },
  ]
  return kinds[index % kinds.length]!
}
