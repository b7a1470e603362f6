// Checks pruning and takeOver with explore(): crashes, other faults and other clients at each request.
import type { KubeServer } from '@freshread/mock-server'
import { type ExploreOptions, explore } from '@freshread/mock-server/explore'
import { expect, it } from 'vitest'
import { FreshReadSession, KubeClient, type KubeObject, isConflict } from '../../index.ts'
import { BASE } from '../../../test/support/clusters/cluster.ts'
import {
  KINDS,
  LAST_APPLIED,
  PART_OF,
  type Stored,
  configMap,
  deployment,
  secret,
} from '../../../test/support/clusters/deploy-setup.ts'

const TIMEOUT_MS = 300_000
const prune = { applySet: 'shop' }
const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'added', namespace: 'kube-public' } }
const OLD = [configMap('kept'), configMap('old'), configMap('far', { namespace: 'kube-system' }), secret('old')]
const NEW = [configMap('kept', {}, { key: 'new' }), account]
const RESOURCES = { ConfigMap: 'configmaps', Secret: 'secrets', ServiceAccount: 'serviceaccounts' }

function connect(fetch: (url: string, init: RequestInit) => Promise<Response>): KubeClient {
  return new KubeClient({ baseURL: BASE, fetch, session: new FreshReadSession({ warn: () => {} }) })
}
const direct = (server: KubeServer) => connect((url, init) => server.fetch(url, init))
const mapsOf = (server: KubeServer) => direct(server).resource('v1', 'configmaps', { namespace: 'default' })

async function readState(server: KubeServer) {
  const objects: Stored[] = []
  for (const [kind, resource] of Object.entries(RESOURCES)) {
    objects.push(...(await server.dump(resource)).map((object) => ({ ...object, kind }) as unknown as Stored))
  }
  const find = (kind: string, name: string) => objects.find((each) => each.kind === kind && each.metadata.name === name)
  const parent = find('Secret', 'shop')!
  const id = parent.metadata.labels['applyset.kubernetes.io/id']
  const members = objects.filter(({ metadata }) => metadata.labels?.[PART_OF] === id)
  return { find, members, recorded: parent.metadata.annotations, names: members.map(nameOf).sort() }
}

function nameOf({ kind, metadata }: KubeObject): string {
  return `${kind} ${metadata!.name}`
}

/** If this holds after every write, a later call can prune every member, whatever its input. */
async function expectMembersInScope(server: KubeServer): Promise<void> {
  const { members, recorded } = await readState(server)
  const namespaces = ['default', ...recorded['applyset.kubernetes.io/additional-namespaces']!.split(',')]
  for (const { kind, metadata } of members) {
    expect(recorded[KINDS]!.split(',')).toContain(kind)
    expect(namespaces).toContain(metadata.namespace)
  }
}

const upgrade: ExploreOptions = {
  async setup(server) {
    await direct(server).apply(OLD, { fieldManager: 'test', prune })
    await direct(server).apply(configMap('foreign'), { fieldManager: 'test' })
  },
  run: ({ fetch, signal }) => connect(fetch).apply(NEW, { fieldManager: 'test', prune, namespace: 'default', signal }),
  async always(server) {
    await expectMembersInScope(server)
    const { find, names } = await readState(server)
    expect(find('ConfigMap', 'foreign')).toBeDefined()
    expect(find('ConfigMap', 'kept')).toBeDefined()
    const hasDeleted = OLD.some((object) => !names.includes(nameOf(object)))
    if (hasDeleted) expect(names).toContain(nameOf(account))
  },
  async eventually(server) {
    const { names, recorded } = await readState(server)
    expect(names).toEqual(NEW.map(nameOf))
    expect(recorded[KINDS]).toBe('ConfigMap,ServiceAccount')
  },
}

/** Runs one schedule for each request. A search would sample them, and cut runs short that reach the same state. */
async function atEachRequest(event: string, options: ExploreOptions): Promise<void> {
  const { requests } = await explore({ ...options, schedules: { only: '' } })
  expect(requests).toBeGreaterThan(15)
  for (let request = 1; request <= requests; request++) {
    await explore({ ...options, schedules: { only: `${request} ${event}` } })
  }
}

it('prune completes after a crash at any request', { timeout: TIMEOUT_MS }, () => atEachRequest('crash', upgrade))

it('prune completes under other faults', { timeout: TIMEOUT_MS }, async () => {
  await explore({ ...upgrade, schedules: { limit: 200 } })
})

it('prune does not mistake its own repeated request for an overlapping call', { timeout: TIMEOUT_MS }, async () => {
  const warnings: string[] = []
  await explore({
    ...upgrade,
    run({ fetch, signal }) {
      const session = new FreshReadSession({ warn: (message) => warnings.push(message) })
      return new KubeClient({ baseURL: BASE, fetch, session }).apply(NEW, {
        fieldManager: 'test',
        prune,
        namespace: 'default',
        signal,
      })
    },
    schedules: { limit: 200 },
  })
  expect(warnings.filter((warning) => warning.includes('another deployment'))).toEqual([])
})

it.each([
  [
    'moved to another set',
    async (server: KubeServer) => {
      await direct(server).apply(configMap('old'), { fieldManager: 'test' })
      await direct(server).apply(configMap('old'), { fieldManager: 'test', prune: { applySet: 'b' } })
    },
  ],
  [
    'been replaced',
    async (server: KubeServer) => {
      await mapsOf(server).deleteCollection({ fieldSelector: 'metadata.name=old' })
      await mapsOf(server).create(configMap('old'))
    },
  ],
])('prune never deletes an object that has %s', { timeout: TIMEOUT_MS }, async (_, change) => {
  async function interferes(server: KubeServer): Promise<void> {
    await change(server)
    await mapsOf(server).create(configMap('marker'))
  }
  await atEachRequest('other interferes', {
    ...upgrade,
    others: { interferes },
    always: () => {},
    async eventually(server) {
      const { find } = await readState(server)
      // Each exploration also has a run without the other client.
      if (find('ConfigMap', 'marker')) expect(find('ConfigMap', 'old')).toBeDefined()
    },
  })
})

it('prune loses no member if a call with other objects overlaps', { timeout: TIMEOUT_MS }, async () => {
  await atEachRequest('other deploys', {
    ...upgrade,
    // A second call would repair the scope.
    run: ({ fetch, call }) =>
      call === 0 &&
      connect(fetch)
        .apply(NEW, { fieldManager: 'test', prune })
        .catch((error: unknown) => expect(isConflict(error)).toBe(true)),
    others: {
      deploys: (server) => direct(server).apply([configMap('kept'), secret('theirs')], { fieldManager: 'test', prune }),
    },
    always: () => {},
    eventually: expectMembersInScope,
  })
})

it('takeOver completes under faults', { timeout: TIMEOUT_MS }, async () => {
  const old = deployment({ env: [{ name: 'REMOVED', value: '1' }] })
  const metadata = { name: 'web', annotations: { [LAST_APPLIED]: JSON.stringify(old) } }
  await explore({
    setup: (server) =>
      direct(server)
        .resource('apps/v1', 'deployments', { namespace: 'default' })
        .create({ ...old, metadata }, { fieldManager: 'kubectl-client-side-apply' }),
    run: ({ fetch, signal }) =>
      connect(fetch).apply(deployment({ image: 'web:2' }), { fieldManager: 'test', takeOver: true, signal }),
    async eventually(server) {
      const [web] = (await server.dump('deployments')) as unknown as Stored[]
      const container = web!.spec.template.spec!.containers[0]!
      expect(container.image).toBe('web:2')
      expect(container.env).toBeUndefined()
    },
    schedules: { limit: 100 },
  })
})
