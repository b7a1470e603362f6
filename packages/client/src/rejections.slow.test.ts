// A function that returns a promise must never throw before it returns, or `.catch()` and `Promise.allSettled()` miss
// its error. The API reports name every such function, so a new one is covered without a change to this file.
import { readFileSync, readdirSync } from 'node:fs'
import { createKubeServer } from '@freshread/mock-server'
import { FakeClock } from '@freshread/core/testing'
import { afterAll, describe, expect, it } from 'vitest'
import {
  Controller,
  EventRecorder,
  FreshReadSession,
  Informer,
  KubeCache,
  KubeClient,
  LeaderElector,
  listTable,
} from './index.ts'

const REPORTS = new URL('../../../test/compatibility/reports/', import.meta.url)
/** The application implements these types, or their members take no argument that could be invalid. */
const EXEMPT = /^(AxiosLike|ExchangeRequest|ResponseAccess|ProbeQueue|PortForward|KubeConfigInformer)$/

const clock = new FakeClock()
const server = createKubeServer({ clock })
afterAll(() => server.close())

function createOwners() {
  const session = new FreshReadSession({ clock, warn() {} })
  const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: server.fetch, session })
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  const leases = kube.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  const cache = new KubeCache()
  const owners: Record<string, object> = {
    CacheView: cache.of(maps),
    Controller: new Controller({ for: new Informer(maps), async reconcile() {} }).on('error', () => {}),
    EventRecorder: new EventRecorder(kube, { component: 'test' }),
    FreshReadSession: session,
    Informer: new Informer(maps),
    KubeCache: cache,
    KubeClient: kube,
    KubeSender: kube,
    LeaderElector: new LeaderElector(leases, { name: 'a', identity: 'a' }),
    Listing: maps.list(),
    ManifestClient: kube,
    Requester: session,
    ResourceClient: maps,
    StatusClient: maps.status,
    SubresourceClient: maps.scale,
    TableListing: listTable(maps),
  }
  return { owners, kube, maps, [Symbol.asyncDispose]: () => cache.close().then(() => session.close()) }
}

/** Returns `name` or `Owner.name` for each function and method of a report whose result is a promise. */
function promisersOf(report: string): string[] {
  let owner = ''
  const names = [...report.matchAll(/^(?:export )?(?:(?:class|interface) (\w+)|function (\w+)| {4}(\w+)(?=[<(]))/gm)]
  return names.flatMap(({ 0: head, 1: type, 2: free, 3: method, index }) => {
    if (type) owner = type
    if (type || (method && EXEMPT.test(owner))) return []
    // A declaration ends at the first semicolon outside brackets, and its result follows the last of those.
    let outline = report.slice(index + head.length).replaceAll('=>', '')
    for (let depth = 0; depth < 8; depth++) outline = outline.replaceAll(/[<({][^<>(){}]*[>)}]/g, '')
    return /^[^;]*: Promise;/.test(outline) ? (free ?? `${owner}.${method}`) : []
  })
}

const reports = readdirSync(REPORTS).filter((file) => /^client.*\.api\.md$/.test(file) && !file.includes('types'))
const subjects = reports.flatMap((file) => {
  const entry = file.replace(/^client-?|\.api\.md$/g, '') || 'index'
  return [...new Set(promisersOf(readFileSync(new URL(file, REPORTS), 'utf8')))].map((name) => ({ entry, name }))
})

it('finds functions and methods in the reports', () => {
  const names = ['waitFor', 'runAction', 'portForward', 'ResourceClient.patch', 'KubeClient.kind', 'StatusClient.apply']
  expect(subjects.map(({ name }) => name)).toEqual(expect.arrayContaining(names))
})

describe.each(subjects)('$name of $entry', ({ entry, name }) => {
  it('returns a promise for any arguments', async () => {
    await using setup = createOwners()
    const [ownerName, method] = name.split('.') as [string, string?]
    const owner = method ? setup.owners[ownerName] : await import(`./${entry}.ts`)
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'feature/login' } }
    const values = [undefined, null, '', 'a', 'feature/login', 7, { unknown: 1 }, { signal: 1 }, object]
    const starts = method ? [[]] : [[], [setup.kube], [setup.maps]]
    const lists = values.flatMap((first) =>
      values.flatMap((second) => [
        [first, second],
        [first, second, second, second],
      ]),
    )
    for (const args of starts.flatMap((start) => lists.map((list) => [...start, ...list]))) {
      const result = owner[method ?? name](...args)
      expect(result).toBeInstanceOf(Promise)
      result.catch(() => {})
    }
  })
})
