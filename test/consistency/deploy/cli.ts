// Deploys two versions of an application with kubectl and with the client, each on its own real kube-apiserver, and
// compares the stored objects after each step.
//   pnpm suite deploy [--namespace NAME] FOLDER...
// Each folder has old.yaml and new.yaml, such as the output of `helm template`. kubectl's ApplySets need all objects
// in one namespace. That namespace must already exist on a new server, as kube-system does.
// It needs `pnpm oracle build`, kubectl 1.27 or later on PATH, and twelve ports from ORACLE_PORT.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join, resolve } from 'node:path'
import { promisify } from 'node:util'
import {
  KubeClient,
  type KubeObject,
  type ManifestDiff,
  deleteManifests,
  diffManifests,
  isNotFound,
  waitForDeletion,
} from '@freshread/client'
import { parseManifests } from '@freshread/client/yaml'
import { readOptions, usage } from '../../../scripts/options.ts'
import { RealServer, defaultPort } from '../../support/real-server/real-server.ts'

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'
/**
 * The keys that the comparison ignores, because the server assigns their values or they are specific to one tool.
 * `generation` differs because kubectl applies an object twice when it takes the object over.
 */
const IGNORED = new Set(
  [
    ['uid', 'resourceVersion', 'creationTimestamp', 'generation', 'managedFields', 'status'],
    ['clusterIP', 'clusterIPs', 'nodePort'],
    [LAST_APPLIED, 'applyset.kubernetes.io/tooling', 'freshread.dev/applyset-input', 'freshread.dev/applyset-contents'],
  ].flat(),
)

/** Matches the keys of the kinds that kubectl prunes, and the client does not. */
const NEVER_PRUNED = /^(Namespace|CustomResourceDefinition|PersistentVolume(Claim)?)\./

type Snapshot = Record<string, unknown>

const {
  values: { namespace },
  positionals: folders,
} = readOptions({ allowPositionals: true, options: { namespace: { type: 'string', default: 'default' } } })
if (folders.length === 0) throw new Error(usage())
const theirs = new RealServer()
const ours = new RealServer({ port: defaultPort + 6 })
const home = mkdtempSync(join(tmpdir(), 'freshread-deploy-'))
// Do not exit at once on Ctrl-C. The servers are detached, so they keep running unless the `finally` block stops them.
let isInterrupted = false
process.on('SIGINT', () => (isInterrupted = true))

async function kubectl({ base }: RealServer, ...args: string[]): Promise<string> {
  const env = { PATH: process.env['PATH'], HOME: home, KUBECONFIG: join(home, 'kubeconfig'), KUBECTL_APPLYSET: 'true' }
  const options = { env, maxBuffer: 2 ** 28 }
  return promisify(execFile)('kubectl', [`--server=${base}`, `--namespace=${namespace}`, ...args], options).then(
    ({ stdout }) => stdout,
    // `kubectl diff` exits with 1 if it finds a difference.
    (error: { code: number; stdout: string }) =>
      args[0] === 'diff' && error.code === 1 ? error.stdout : Promise.reject(error),
  )
}

function normalize(object: KubeObject): unknown {
  const text = JSON.stringify(object, (key, value: unknown) => (IGNORED.has(key) ? undefined : value))
  const copy = JSON.parse(text) as KubeObject
  if (Object.keys(copy.metadata!.annotations ?? {}).length === 0) delete copy.metadata!.annotations
  return copy
}

function keyOf({ kind, metadata }: KubeObject): string {
  return `${kind}.${metadata!.namespace ?? ''}.${metadata!.name}`
}

/** Returns every object on the server, except those that the server creates with random names or contents. */
async function snapshot({ base }: RealServer): Promise<Snapshot> {
  const kube = new KubeClient({ baseURL: base })
  kube.session.on('warning', () => {})
  const skipped = /^(Event|Lease|IPAddress|Endpoints|EndpointSlice|ComponentStatus|ClusterTrustBundle)$/
  // Wait until pruned CRDs are gone. Both kubectl and the client return before a CRD's finalizer has finished.
  const crds = kube.resource('apiextensions.k8s.io/v1', 'customresourcedefinitions')
  for (const { metadata } of (await crds.list({ metadataOnly: true }).all()).items) {
    if (metadata?.deletionTimestamp) await waitForDeletion(crds, metadata.name!, { timeoutMs: 60_000 })
  }
  const objects: Snapshot = {}
  for (const { apiVersion, name, kind, verbs } of (await kube.discover()).resources) {
    if (!verbs.includes('list') || skipped.test(kind)) continue
    // Treat a 404 as an empty list, because a deleted CRD stays in discovery for a moment.
    const { items } = await kube
      .resource(apiVersion, name)
      .list()
      .all()
      .catch((error: unknown) => (isNotFound(error) ? { items: [] } : Promise.reject(error)))
    for (const object of items) {
      const isAutomatic = object.metadata!.labels?.['kube-aggregator.kubernetes.io/automanaged']
      if (isAutomatic || /^(kubernetes|extension-apiserver-authentication)$/.test(object.metadata!.name!)) continue
      objects[keyOf(object)] = normalize(object)
    }
  }
  return objects
}

/** Checks that both servers store the same objects, and that `diffs` predicted those objects. */
async function compare(step: string, before: Snapshot, diffs: readonly ManifestDiff[] = []): Promise<Snapshot> {
  if (isInterrupted) throw new Error('Interrupted')
  const [expected, actual] = await Promise.all([snapshot(theirs), snapshot(ours)])
  assert.deepEqual(Object.keys(actual).sort(), Object.keys(expected).sort())
  for (const key of Object.keys(expected)) assert.deepEqual(actual[key], expected[key])
  for (const { action, object } of diffs) {
    if (action === 'prune') assert.equal(actual[keyOf(object)], undefined)
    else if (object.kind !== 'Secret') assert.deepEqual(normalize(object), actual[keyOf(object)])
  }
  const deleted = Object.keys(before).filter((key) => !(key in actual))
  const pruned = deleted.filter((key) => !NEVER_PRUNED.test(key))
  const actions = Object.entries(Object.groupBy(diffs, ({ action }) => action))
  if (diffs.length > 0) assert.equal(diffs.filter(({ action }) => action === 'prune').length, pruned.length)
  const predicted = actions.map(([action, { length }]) => `${length} ${action}`).join(', ')
  console.log(`  ${step}: same objects, ${deleted.length} deleted${predicted && ` (diff: ${predicted})`}`)
  return actual
}

async function deploy(folder: string): Promise<void> {
  const applySet = basename(folder)
  const kube = new KubeClient({ baseURL: ours.base, namespace })
  const path = (version: string): string => join(folder, `${version}.yaml`)
  const text = (version: string): Uint8Array => readFileSync(path(version))
  const run = (...args: string[]): Promise<string> => kubectl(theirs, ...args)
  const remove = async (version: string): Promise<void> => {
    await run('delete', '--ignore-not-found', '-f', path(version))
    await deleteManifests(kube, text(version), { keepProtected: false, wait: true, timeoutMs: 120_000 })
  }
  console.log(applySet)
  let stored = await compare('start', {})

  for (const server of [theirs, ours]) await kubectl(server, 'apply', '-f', path('old'))
  const takeOverDiffs = await diffManifests(kube, text('new'), { fieldManager: 'test', takeOver: true })
  // Only kubectl needs to force conflicts. It conflicts with its own earlier apply wherever the server has defaulted or
  // normalized a value.
  await run('apply', '--server-side', '--force-conflicts', '-f', path('new'))
  await kube.apply(text('new'), { fieldManager: 'test', takeOver: true })
  stored = await compare('take over', stored, takeOverDiffs)

  await remove('new')
  stored = await compare('delete', stored)
  await remove('old')
  stored = await compare('delete the rest', stored)

  await run('apply', '--server-side', '-f', path('old'))
  await kube.apply(text('old'), { fieldManager: 'test' })
  stored = await compare('apply', stored)
  for (const version of ['new', 'old']) {
    const output = await run('diff', '--server-side', '-f', path(version))
    const expected = [...output.matchAll(/^diff .*\/(?:[a-z\d.-]+\.)([A-Z][^/]*)$/gm)].map(([, key]) => key)
    const changed = (await diffManifests(kube, text(version), { fieldManager: 'test' })).filter(({ diff }) => diff)
    assert.deepEqual(new Set(changed.map(({ object }) => keyOf(object))), new Set(expected))
    console.log(`  diff to ${version}: the same ${changed.length} objects`)
  }

  const options = { prune: { applySet } }
  for (const version of ['old', 'new', 'old']) {
    const diffs = await diffManifests(kube, text(version), { fieldManager: 'test', ...options })
    await run('apply', '--server-side', '--prune', `--applyset=${applySet}`, '-f', path(version))
    await kube.apply(text(version), { fieldManager: 'test', ...options })
    const wanted = new Set(parseManifests(text(version)).map(keyOf))
    const kept = parseManifests(text(version === 'old' ? 'new' : 'old')).filter(
      (object) => NEVER_PRUNED.test(keyOf(object)) && !wanted.has(keyOf(object)),
    )
    await deleteManifests(kube, kept, { keepProtected: false, wait: true, timeoutMs: 120_000 })
    stored = await compare(`prune to ${version}`, stored, diffs)
  }
  await remove('old')
  await compare('delete', stored)
}

try {
  await theirs.start()
  await ours.start()
  for (const folder of folders) await deploy(resolve(folder))
} finally {
  await ours.stop()
  await theirs.stop()
  rmSync(home, { recursive: true })
}
