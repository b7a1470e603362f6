// Checks pruning and takeOver with explore(): crashes, other faults and other clients at each request.
import type { KubeServer } from '@freshread/mock-server'
import { type ExploreOptions, explore } from '@freshread/mock-server/explore'
import { expect, it } from 'vitest'
import { FreshReadSession, KubeClient, type KubeObject } from '../src/index.ts'
import { BASE } from './cluster.ts'
import { KINDS, LAST_APPLIED, PART_OF, configMap, deployment, secret } from './deploy-setup.ts'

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
  const objects: any[] = []
  for (const [kind, resource] of Object.entries(RESOURCES)) {
    objects.push(...(await server.dump(resource)).map((object) => ({ ...object, kind })))
  }
  const find = (kind: string, name: string) => objects.find((each) => each.kind === kind && each.metadata.name === name)
  const parent = find('Secret', 'shop')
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
  const namespaces = ['default', ...recorded['applyset.kubernetes.io/additional-namespaces'].split(',')]
  for (const { kind, metadata } of members) {
    expect(recorded[KINDS].split(',')).toContain(kind)
    expect(namespaces).toContain(metadata.namespace)
  }
}

const upgrade: ExploreOptions = {
  async setup(server) {
    await direct(server).apply(OLD, { prune })
    await direct(server).apply(configMap('foreign'))
  },
  run: ({ fetch, signal }) => connect(fetch).apply(NEW, { prune, signal }),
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

it('prune completes after a crash at any request', { timeout: TIMEOUT_MS }, async () => {
  const { requests } = await explore({ ...upgrade, schedules: { limit: 1 } })
  expect(requests).toBeGreaterThan(20)
  // A search would cut most of these runs short, because they reach the same state.
  for (let request = 1; request <= requests; request++) {
    await explore({ ...upgrade, schedules: { only: `${request} crash` } })
  }
})

it('prune completes under other faults', { timeout: TIMEOUT_MS }, async () => {
  await explore({ ...upgrade, schedules: { limit: 200 } })
})

it('prune never deletes an object that has left the set', { timeout: TIMEOUT_MS }, async () => {
  const hasLeft = new WeakSet<KubeServer>()
  const leave = (action: (server: KubeServer) => Promise<unknown>) => async (server: KubeServer) => {
    await action(server)
    hasLeft.add(server)
  }
  await explore({
    ...upgrade,
    others: {
      'moves it to another set': leave((server) =>
        direct(server).apply(configMap('old'), { prune: { applySet: 'b' } }),
      ),
      'replaces it': leave(async (server) => {
        if (hasLeft.has(server)) return
        await mapsOf(server).deleteCollection({ fieldSelector: 'metadata.name=old' })
        await mapsOf(server).create(configMap('old'))
      }),
    },
    async always(server) {
      if (hasLeft.has(server)) expect((await readState(server)).find('ConfigMap', 'old')).toBeDefined()
    },
    schedules: { faults: ['stale'], limit: 150 },
  })
})

it('prune loses no member if a call with other objects overlaps', { timeout: TIMEOUT_MS }, async () => {
  await explore({
    ...upgrade,
    others: { deploys: (server) => direct(server).apply([configMap('kept'), secret('theirs')], { prune }) },
    always: () => {},
    // Either call may be the last one.
    eventually: expectMembersInScope,
    schedules: { faults: ['stale'], limit: 100 },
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
    run: ({ fetch, signal }) => connect(fetch).apply(deployment({ image: 'web:2' }), { takeOver: true, signal }),
    async eventually(server) {
      const [container] = ((await server.dump('deployments'))[0] as any).spec.template.spec.containers
      expect(container.image).toBe('web:2')
      expect(container.env).toBeUndefined()
    },
    schedules: { limit: 100 },
  })
})
