import { rbacRules } from '@freshread/mock-server'
import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished } from 'vitest'
import { settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { withDeadline } from '../../lib/deadline.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { SessionOptions } from '../../session/options.ts'
import type { ApplyOptions } from './apply-manifests.ts'
import { crd as baseCrd } from '../../../../../test/support/objects.ts'

function crdOf({ kind = 'Widget', versions = ['v1'], field = 'size', maximum = 5 } = {}) {
  const spec = { type: 'object', properties: { [field]: { type: 'integer', maximum } } }
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } }
  return baseCrd(kind, {
    scope: 'Cluster',
    versions: versions.map((name) => ({ name, served: name !== 'v0', storage: name === 'v1', schema })),
  })
}

const WIDGET = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'w' }, spec: { size: 1 } }
const CHANGES = {
  kind: [crdOf({ kind: 'Gadget' }), { ...WIDGET, kind: 'Gadget' }],
  version: [crdOf({ versions: ['v1', 'v2'] }), { ...WIDGET, apiVersion: 'example.com/v2' }],
  field: [crdOf({ field: 'weight' }), { ...WIDGET, spec: { weight: 1 } }],
  limit: [crdOf({ maximum: 9 }), { ...WIDGET, spec: { size: 9 } }],
} as const

describe('on the mock server', () => {
  async function start(options?: SessionOptions) {
    const cluster = await startCluster()
    onTestFinished(() => cluster.close())
    const kube = clientOf(cluster, options)
    await kube.apply(crdOf(), { fieldManager: 'test' })
    cluster.sent.length = 0
    return { ...cluster, server: cluster.kube, kube }
  }

  it('an object can use a changed CRD despite a lagging cache [slow]', async () => {
    const changes = fc.constantFrom(...Object.values(CHANGES))
    const uses = fc.constantFrom('same apply', 'next apply', 'create')
    const property = fc.property(changes, uses, fc.nat(1800), async ([crd, object], use, lagMs) => {
      const { kube, server, clock } = await start()
      server.control.lag(lagMs)
      const write = async (): Promise<unknown> => {
        if (use === 'same apply') return (await kube.apply([object, crd], { fieldManager: 'test' }))[0]
        await kube.apply(crd, { fieldManager: 'test' })
        if (use === 'next apply') return (await kube.apply(object, { fieldManager: 'test' }))[0]
        return kube.resource(object.apiVersion, crd.spec.names.plural).create(object)
      }
      expect(await settle(clock, write())).toMatchObject(object)
    })
    await fc.assert(property, { seed: 1, numRuns: 30 })
  })

  it('an apply ends although the cache is frozen and the clock stands still [slow]', async () => {
    const { kube, server } = await start()
    server.control.freeze()
    await expect(kube.apply(CHANGES.field, { fieldManager: 'test' })).rejects.toMatchObject({
      name: 'ApplyError',
      errors: [{ code: 500 }],
    })
  })

  it.each([{}, { fallback: 'unpin' } as const])(
    'a frozen cache delays an apply by two seconds, without a warning, with %o',
    async (options) => {
      const { kube, server, clock } = await start(options)
      server.control.freeze()
      const applying = track(kube.apply(CHANGES.field[0], { fieldManager: 'test' }))
      await clock.step(1999)
      expect(applying.state).toBe('pending')
      await clock.step(1)
      expect(applying.state).toBe('resolved')
    },
  )

  it('the retries suffice if the client may not get the CRD', async () => {
    const { kube, server, clock } = await start()
    server.control.lag(500)
    server.control.fail({ status: 403, match: { verb: 'get', resource: 'customresourcedefinitions' } })
    await expect(settle(clock, kube.apply(CHANGES.limit, { fieldManager: 'test' }))).resolves.toHaveLength(2)
    await expect(settle(clock, kube.apply(CHANGES.field, { fieldManager: 'test' }))).resolves.toHaveLength(2)
  })

  it('a schedule does not count the reads', async () => {
    const { kube, server, clock, sent } = await start()
    // The requests are the CRD's write, the lookup of the kind, and the object's write.
    server.control.schedule('3 unavailable')
    await settle(clock, kube.apply(CHANGES.field, { fieldManager: 'test', idempotent: true }))
    expect(sent.filter((request) => request.includes('/widgets/w'))).toHaveLength(2)
  })

  it("failNext keeps its fault for the program's own read", async () => {
    const { kube, server } = await start()
    server.control.failNext({ status: 403, match: { verb: 'get' } })
    await kube.apply(CHANGES.field[0], { fieldManager: 'test' })
    await expect(kube.resource('v1', 'namespaces').get('default')).rejects.toMatchObject({ code: 403 })
  })

  it('rbacRules grants nothing for the reads', async () => {
    const { kube, server } = await start()
    await kube.with({ impersonate: { user: 'jane' } }).apply(CHANGES.field[0], { fieldManager: 'test' })
    expect(rbacRules(server.journal, { user: 'jane' })).toMatchObject([{ verbs: ['create', 'patch'] }])
  })

  it('a dry run neither reads nor retries', async () => {
    const { kube, sent } = await start()
    await expect(kube.apply(CHANGES.limit, { fieldManager: 'test', dryRun: 'All' })).rejects.toMatchObject({
      errors: [{ code: 422 }],
    })
    expect(sent).toHaveLength(3)
  })

  it("the reads follow the objects of a new CRD, so that they take none of a stub's queued responses", async () => {
    const { kube, sent } = await start()
    await kube.apply(CHANGES.kind, { fieldManager: 'test' })
    expect(sent.findIndex((request) => request.includes('freshread=optional'))).toBeGreaterThan(
      sent.findIndex((request) => request.includes('/gadgets/w')),
    )
  })

  it("an invalid object delays no other object, and keeps its error after a signal's timeout", async () => {
    const { kube, clock } = await start()
    const controller = new AbortController()
    clock.setTimeout(() => controller.abort(new DOMException('', 'TimeoutError')), 1000)
    const input = [CHANGES.field[0], WIDGET, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'later' } }]
    await expect(
      settle(clock, kube.apply(input, { fieldManager: 'test', signal: controller.signal })),
    ).rejects.toMatchObject({
      failures: [{ position: 2, error: { code: 500 } }],
      applied: [{ kind: 'CustomResourceDefinition' }, { kind: 'ConfigMap' }],
    })
  })

  it('a retry does not wait for an unavailable server', async () => {
    const { kube, server, clock } = await start()
    const applying = track(kube.apply([CHANGES.field[0], WIDGET], { fieldManager: 'test' }))
    await clock.step(500)
    server.control.outage()
    await clock.step(1500)
    expect(applying.state).not.toBe('pending')
  })

  it('an invalid object of a new CRD is sent once', async () => {
    const { kube, sent } = await start()
    const [crd, gadget] = CHANGES.kind
    await expect(kube.apply([crd, { ...gadget, spec: { size: 9 } }], { fieldManager: 'test' })).rejects.toMatchObject({
      errors: [{ code: 422 }],
    })
    expect(sent.filter((request) => request.includes('/gadgets/w'))).toHaveLength(1)
  })
})

describe('on a stub', () => {
  type Responses = Partial<Record<'get' | 'discovery' | 'write', () => Response | Promise<Response>>>
  const resources = ['Widget', 'Gadget', 'CustomResourceDefinition'].map((kind) => ({
    kind,
    name: `${kind.toLowerCase()}s`,
    namespaced: false,
  }))
  const failure =
    (code: number, message = '') =>
    () =>
      statusResponse(code, { message })
  const undeclared = failure(500, '.spec.size: field not declared in schema')
  const silence = () => new Promise<Response>(() => {})

  function start(responses: Responses, versions = ['7']) {
    const stub = stubClient(async ({ pathname, searchParams }, request) => {
      const isCrd = pathname.includes('/customresourcedefinitions/')
      if (request.method === 'GET') {
        const respond = searchParams.has('freshread') ? responses[isCrd ? 'get' : 'discovery'] : undefined
        return respond?.() ?? Response.json({ resources })
      }
      if (!isCrd) return responses.write?.() ?? Response.json(WIDGET)
      const crd = (await request.json()) as KubeObject
      const metadata = { ...crd.metadata, generation: 2, resourceVersion: versions.shift() }
      return Response.json({ ...crd, metadata, status: { conditions: [{ type: 'Established', status: 'True' }] } })
    })
    /** Returns the duration of the apply, and its error if it fails. */
    const apply = async (objects: KubeObject[] = [crdOf(), WIDGET], options?: Partial<ApplyOptions>) => {
      const startedAt = stub.clock.now()
      const end = (error?: unknown) => ({ ms: stub.clock.now() - startedAt, error })
      const result = stub.kube.apply(objects, { fieldManager: 'test', ...options }).then(() => end(), end)
      await stub.clock.step(5000)
      return result
    }
    const probes = () => stub.requests.map(({ url }) => url).filter((url) => url.includes('freshread=optional'))
    return { ...stub, apply, probes }
  }

  it('reads the newest CRD and each served version once', async () => {
    const { apply, probes } = start({}, ['10', '9'])
    await apply([crdOf({ versions: ['v0', 'v1', 'v2'] }), crdOf({ kind: 'Gadget' })])
    expect(probes()).toEqual([
      expect.stringMatching(/\/widgets.example.com\?.*resourceVersion=10&/),
      expect.stringContaining('/apis/example.com/v1?'),
      expect.stringContaining('/apis/example.com/v2?'),
    ])
  })

  it('sends no read if the write returns no resourceVersion', async () => {
    const { apply, probes } = start({}, [])
    expect(await apply()).toEqual({ ms: 0 })
    expect(probes()).toEqual([])
  })

  it('polls discovery until it lists the resource', async () => {
    const replies = [
      statusResponse(404),
      Response.json({ resources: resources.slice(1) }),
      Response.json({ resources }),
    ]
    expect(await start({ discovery: () => replies.shift()! }).apply()).toEqual({ ms: 75 })
  })

  it.each<readonly [string, () => Response | Promise<Response>]>([
    ...[401, 403, 404, 429, 500, 503, 504].map((code) => [`a ${code}`, failure(code)] as const),
    ['a network error', () => Promise.reject(new TypeError('fetch failed'))],
    ['an unexpected body', () => Response.json({})],
  ])('ignores %s from the reads', async (_, respond) => {
    const { apply, warnings } = start({ get: respond, discovery: respond })
    expect(await apply()).toEqual({ ms: 0 })
    expect(warnings).toEqual([])
  })

  it.each([
    [500, '.spec.size: field not declared in schema', 2000],
    [422, 'Widget.example.com "w" is invalid: spec.size: Required value', 2000],
    [500, 'failed to create typed patch object: .spec.size: expected string', 0],
    [422, 'admission webhook "check" denied the request: Widget.example.com "w" is invalid', 0],
  ])('reports a lasting %i (%s) after %i ms', async (code, message, ms) => {
    const result = await start({ write: failure(code, message) }).apply()
    expect(result).toMatchObject({ ms, error: { name: 'ApplyError', errors: [{ code }] } })
  })

  it('retries an object whose field the old schema made immutable', async () => {
    const cause = { field: 'spec.size', message: 'Invalid value: 1: failed rule: self == oldSelf' }
    const message = `Widget.example.com "w" is invalid: ${cause.field}: ${cause.message}`
    const status = { kind: 'Status', status: 'Failure', code: 422, message, details: { causes: [cause] } }
    expect(await start({ write: () => Response.json(status, { status: 422 }) }).apply()).toMatchObject({
      ms: 2000,
      error: { errors: [{ message: expect.stringMatching(/^spec\.size is immutable/) }] },
    })
  })

  it('does not retry an object whose CRD is not in the input', async () => {
    expect(await start({ write: undeclared }).apply([crdOf({ kind: 'Gadget' }), WIDGET])).toMatchObject({ ms: 0 })
  })

  describe.each<[string, Responses]>([
    ['the get', { get: silence }],
    ['discovery', { discovery: failure(404) }],
    ['the retries', { write: undeclared }],
  ])('while it waits for %s', (_, responses) => {
    it('all objects share two seconds', async () => {
      const { apply } = start({ ...responses, write: undeclared }, ['7', '8'])
      const result = await apply([crdOf(), WIDGET, ...CHANGES.kind])
      expect(result).toMatchObject({ ms: 2000, error: { errors: [{ code: 500 }, { code: 500 }] } })
    })

    it('an abort throws its reason', async () => {
      const { apply, clock } = start(responses)
      const controller = new AbortController()
      clock.setTimeout(() => controller.abort('enough'), 100)
      const objects = responses.write ? [crdOf(), WIDGET] : [crdOf()]
      expect(await apply(objects, { signal: controller.signal })).toEqual({ ms: 100, error: 'enough' })
    })

    it('closing the client ends the call', async () => {
      const { apply, clock, kube } = start(responses)
      clock.setTimeout(() => void kube.close(), 100)
      expect(await apply()).toMatchObject({ ms: 100, error: { errors: [{ code: 'ERR_CLIENT_CLOSED' }] } })
    })
  })

  it("a signal's timeout does not fail an apply that has written every object", async () => {
    const { apply, clock } = start({ get: silence })
    const controller = new AbortController()
    clock.setTimeout(() => controller.abort(new DOMException('', 'TimeoutError')), 100)
    expect(await apply([crdOf({ kind: 'Gadget' }), WIDGET], { signal: controller.signal })).toEqual({ ms: 100 })
  })

  it('retries each rejected object once if the time is already up', async () => {
    const rejections = [undeclared(), undeclared(), undeclared()]
    const { apply } = start({ get: silence, write: () => rejections.shift() ?? Response.json(WIDGET) })
    expect(await apply([crdOf(), WIDGET, { ...WIDGET, metadata: { name: 'x' } }])).toMatchObject({
      ms: 2000,
      error: { failures: [{ position: 2 }] },
    })
  })

  it('does not retry an object that a later document has replaced', async () => {
    const rejections = [undeclared()]
    const { apply } = start({ write: () => rejections.shift() ?? Response.json(WIDGET) })
    // Only a hook may replace an earlier document's fields.
    const metadata = { ...WIDGET.metadata, annotations: { 'helm.sh/hook': 'post-install' } }
    const { error } = await apply([crdOf(), WIDGET, { ...WIDGET, metadata, spec: { size: 2 } }])
    expect(error).toMatchObject({ failures: [{ position: 2 }] })
  })

  it('polls the served versions concurrently', async () => {
    const { apply, probes } = start({ discovery: silence })
    await apply([crdOf({ versions: ['v1', 'v2'] })])
    expect(probes()).toHaveLength(3)
  })

  it('a short timeoutMs ends the wait without an error', async () => {
    const { apply, probes } = start({ get: silence })
    expect(await apply(undefined, { timeoutMs: 300 })).toEqual({ ms: 300 })
    expect(probes()).toHaveLength(1)
  })

  it("leaves half of a signal's known time for the objects", async () => {
    const { apply, clock } = start({ get: silence })
    expect(await withDeadline(clock, { timeoutMs: 600 }, (signal) => apply(undefined, { signal }))).toEqual({ ms: 300 })
  })
})
