import { MemoryKV, type KubeObject, type KVWatch, type KVWatchOptions, type Status } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { afterEach, describe, expect, it } from 'vitest'
import { send } from '../../../test/requests.ts'
import { createKubeServer, type KubeServer, type KubeServerOptions } from '../kube-server.ts'
import { crd as baseCrd } from '../../../../../test/support/objects.ts'

const definitionsPath = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
const group = 'shop.example.com'
const things = `/apis/${group}/v1/namespaces/default/things`

function definition(more: object = {}, plural = 'things', kind = 'Thing'): unknown {
  const schema = {
    type: 'object',
    properties: {
      spec: { type: 'object', properties: { size: { type: 'integer', default: 1 }, color: { type: 'string' } } },
    },
  }
  const versions = [{ schema: { openAPIV3Schema: schema }, subresources: { status: {} } }]
  const base = baseCrd(kind, { group, plural, versions })
  const names = { plural, kind, shortNames: [plural.slice(0, 2)], categories: ['all'] }
  return { ...base, spec: { ...base.spec, names, ...more } }
}

const thing = (name: string, metadata: object = {}): unknown => ({
  apiVersion: `${group}/v1`,
  kind: 'Thing',
  metadata: { name, ...metadata },
  spec: {},
})

let servers: KubeServer[] = []
afterEach(async () => {
  await Promise.all(servers.map((server) => server.close()))
  servers = []
})

function newServer(options: KubeServerOptions = {}): KubeServer {
  const server = createKubeServer(options)
  servers.push(server)
  return server
}

interface Answer {
  readonly status: number
  readonly body: KubeObject &
    Partial<Omit<Status, 'kind' | 'apiVersion' | 'metadata'>> & { readonly [field: string]: unknown }
}

async function call(...request: Parameters<typeof send>): Promise<Answer> {
  const response = await send(...request)
  const text = await response.text()
  return { status: response.status, body: (text.startsWith('{') ? JSON.parse(text) : {}) as Answer['body'] }
}

const conditionsOf = (crd: Answer): string[] => {
  const { conditions } = crd.body['status'] as unknown as {
    conditions: { type: string; status: string; reason: string }[]
  }
  return conditions.map(({ type, status, reason }) => `${type} ${status} ${reason}`)
}

/** Creates the CRD for `things`, and waits until the resource is served. */
async function define(server: KubeServer): Promise<Answer> {
  const created = await call(server, 'POST', definitionsPath, definition())
  expect(created.status).toBe(201)
  await expect.poll(async () => (await call(server, 'GET', things)).status).toBe(200)
  return created
}

describe('a CRD', () => {
  it('is established and served after it has been created', async () => {
    const server = newServer()
    const created = await define(server)
    expect(created.body['status']).toMatchObject({ conditions: null, storedVersions: ['v1'] })
    const crd = await call(server, 'GET', `${definitionsPath}/things.${group}`)
    expect(conditionsOf(crd)).toEqual(['NamesAccepted True NoConflicts', 'Established True InitialNamesAccepted'])
    const discovered = await call(server, 'GET', `/apis/${group}/v1`)
    expect((discovered.body['resources'] as { name: string }[]).map(({ name }) => name)).toEqual([
      'things',
      'things/status',
    ])
    expect((await call(server, 'POST', things, thing('a'))).body['spec']).toEqual({ size: 1 })
    expect((await call(server, 'GET', things)).body['items']).toHaveLength(1)
  })

  it('is not served while the caches are frozen, although load() can create custom resources', async () => {
    const server = newServer()
    await server.ready()
    server.control.freeze()
    await call(server, 'POST', definitionsPath, definition())
    await call(server, 'GET', `${definitionsPath}/things.${group}`)
    expect((await call(server, 'POST', things, thing('a'))).status).toBe(404)
    expect((await call(server, 'GET', `/apis/${group}/v1`)).status).toBe(404)
    await server.load([definition({}, 'others', 'Other'), { ...(thing('b') as object), kind: 'Other' }] as KubeObject[])
    expect((await call(server, 'GET', things)).status).toBe(404)
    server.control.thaw()
    await expect.poll(async () => (await call(server, 'POST', things, thing('a'))).status).toBe(201)
  })

  it('is deleted with all its objects', async () => {
    const server = newServer()
    await define(server)
    await call(server, 'POST', things, thing('a'))
    const deleted = await call(server, 'DELETE', `${definitionsPath}/things.${group}`)
    expect(deleted.status).toBe(200)
    expect(deleted.body.metadata.finalizers).toEqual(['customresourcecleanup.apiextensions.k8s.io'])
    await expect.poll(async () => (await call(server, 'GET', `${definitionsPath}/things.${group}`)).status).toBe(404)
    expect((await call(server, 'GET', things)).status).toBe(404)
    await define(server)
    await call(server, 'POST', things, thing('b'))
    expect((await call(server, 'GET', `${things}/a`)).status).toBe(404)
  })

  it("waits for its objects' finalizers while terminating, and rejects new objects", async () => {
    const server = newServer()
    await define(server)
    await call(server, 'POST', things, thing('held', { finalizers: ['example.com/hold'] }))
    await call(server, 'DELETE', `${definitionsPath}/things.${group}`)
    const crd = await call(server, 'GET', `${definitionsPath}/things.${group}`)
    expect(conditionsOf(crd)).toContain('Terminating True InstanceDeletionInProgress')
    const refused = await call(server, 'POST', things, thing('late'))
    expect(refused.body.message).toContain('create not allowed while custom resource definition is terminating')
    const free = { metadata: { finalizers: null } }
    await call(server, 'PATCH', `${things}/held`, free)
    expect((await call(server, 'GET', `${definitionsPath}/things.${group}`)).status).toBe(404)
  })

  it('ends watches of its objects shortly after its deletion', async () => {
    const clock = new FakeClock()
    const server = newServer({ clock })
    await server.ready()
    await define(server)
    await call(server, 'POST', things, thing('a'))
    const response = await server.fetch(`${things}?watch=true&resourceVersion=0`)
    const text = response.text()
    await call(server, 'DELETE', `${definitionsPath}/things.${group}`)
    await clock.step(1100)
    const events = (await text)
      .trim()
      .split('\n')
      .map((line) => (JSON.parse(line) as { type: string }).type)
    expect(events).toEqual(['ADDED', 'DELETED'])
  })

  it('uses a new schema as soon as it is written', async () => {
    const server = newServer()
    await define(server)
    await call(server, 'POST', things, thing('a'))
    const changed = definition() as {
      spec: { versions: { schema: { openAPIV3Schema: { properties: { spec: { properties: object } } } } }[] }
    }
    Object.assign(changed.spec.versions[0]!.schema.openAPIV3Schema.properties.spec.properties, {
      later: { type: 'string', default: 'new' },
    })
    await call(server, 'PATCH', `${definitionsPath}/things.${group}`, { spec: changed.spec })
    expect((await call(server, 'GET', `${things}/a`)).body['spec']).toEqual({ size: 1, later: 'new' })
  })

  it('is served by every replica of a storage, and after a restart', async () => {
    const storage = new MemoryKV()
    const first = newServer({ storage })
    const second = newServer({ storage })
    await Promise.all([first.ready(), second.ready()])
    await call(first, 'POST', definitionsPath, definition())
    await expect.poll(async () => (await call(second, 'POST', things, thing('a'))).status).toBe(201)
    const third = newServer({ storage })
    expect((await call(third, 'GET', `${things}/a`)).status).toBe(200)
    await first.close()
    await second.close()
    await third.close()
    await storage.close()
  })

  it('is picked up by a replica whose storage watch was compacted', async () => {
    const watches: { readonly watch: KVWatch; readonly options: KVWatchOptions }[] = []
    const storage = new (class extends MemoryKV {
      override watch(options: KVWatchOptions): KVWatch {
        const watch = super.watch(options)
        if (options.key.endsWith('/customresourcedefinitions/')) watches.push({ watch, options })
        return watch
      }
    })()
    const [writer, follower] = [newServer({ storage }), newServer({ storage })]
    await define(writer)
    await expect.poll(async () => (await call(follower, 'GET', things)).status).toBe(200)
    const before = [...watches]
    for (const { watch } of before) watch.cancel()
    await call(writer, 'DELETE', `${definitionsPath}/things.${group}`)
    await call(writer, 'POST', definitionsPath, definition({}, 'others', 'Other'))
    for (const { options } of before) options.onResponse({ type: 'compacted', compactRevision: 9 })
    const others = `/apis/${group}/v1/namespaces/default/others`
    await expect.poll(async () => (await call(follower, 'GET', others)).status).toBe(200)
    expect((await call(follower, 'GET', things)).status).toBe(404)
  })

  it('is removed by a reset', async () => {
    const server = newServer()
    await define(server)
    await server.reset()
    expect((await call(server, 'GET', things)).status).toBe(404)
    expect((await call(server, 'POST', definitionsPath, definition())).status).toBe(201)
  })

  it('gets its names accepted once a conflicting CRD is deleted', async () => {
    const server = newServer()
    await define(server)
    await call(server, 'POST', definitionsPath, definition({}, 'thinks', 'Thing'))
    const path = `${definitionsPath}/thinks.${group}`
    expect(conditionsOf(await call(server, 'GET', path))).toContain('Established False NotAccepted')
    await call(server, 'DELETE', `${definitionsPath}/things.${group}`)
    await expect
      .poll(async () => conditionsOf(await call(server, 'GET', path)))
      .toContain('Established True InitialNamesAccepted')
  })

  it('has an APIService for each served version', async () => {
    const server = newServer()
    const path = `/apis/apiregistration.k8s.io/v1/apiservices/v1.${group}`
    await define(server)
    const spec = async (): Promise<unknown> => (await call(server, 'GET', path)).body['spec']
    await expect.poll(spec).toEqual({ group, version: 'v1', groupPriorityMinimum: 1000, versionPriority: 100 })
    await call(server, 'DELETE', `${definitionsPath}/things.${group}`)
    await expect.poll(async () => (await call(server, 'GET', path)).status).toBe(404)
  })
})
