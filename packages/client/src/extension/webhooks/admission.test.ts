import { copyJSON, setOwn } from '@freshread/core/apiserver'
import { FakeClock } from '@freshread/core/testing'
import * as fc from 'fast-check'
import { describe, expect, expectTypeOf, it, vi } from 'vitest'
import { z } from 'zod'
import { patchJson } from '../../../../mock-server/src/apiserver/patch/json-patch.ts'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { admissionReview, responseOf, reviewRequest } from '../../../test/support/reviews.ts'
import { type AdmissionContext, type Webhook, admissionWebhook, defineResource } from '../../extension.ts'
import { delay } from '../../lib/clock.ts'
import type { PodSpec } from '../../types.ts'
import type { WebhookHost } from './webhook.ts'

const PODS = { apiVersion: 'v1', resource: 'pods' } as const
const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec: { containers: [{ name: 'web' }] } }
const FAILED = { allowed: false, status: { code: 500, message: 'the webhook failed; its log has the details' } }

const review = (webhook: Webhook, request: object = {}, host?: WebhookHost) =>
  responseOf(webhook.fetch(reviewRequest(admissionReview({ object: pod, ...request })), host))

/** An update that removes the last finalizer of an object that is being deleted. */
function finalizing<T extends { metadata: object }>(stored: T, changes: object = {}): object {
  const metadata = { ...stored.metadata, deletionTimestamp: '2030-01-01T00:00:00Z' }
  const oldObject = { ...stored, metadata: { ...metadata, finalizers: ['example.com/a'], managedFields: [{}] } }
  return { operation: 'UPDATE', oldObject, object: { ...stored, metadata, ...changes } }
}

describe('validate', () => {
  it.each([[undefined], [[]]])('admits for the result %j', async (result) => {
    expect(await review(admissionWebhook({ for: PODS, validate: () => result }))).toMatchObject({
      uid: 'uid',
      allowed: true,
    })
  })

  it('denies with a cause for each field, and with its warnings', async () => {
    const problem = { field: 'spec.containers[0].image', message: 'is required' }
    const webhook = admissionWebhook({ for: PODS, validate: (_, { warn }) => (warn('two\nlines'), [problem]) })
    expect(await review(webhook)).toEqual({
      uid: 'uid',
      allowed: false,
      warnings: ['two lines'],
      status: {
        code: 422,
        reason: 'Invalid',
        message: 'spec.containers[0].image: is required',
        details: { kind: 'Pod', name: 'a', causes: [{ reason: 'FieldValueInvalid', ...problem }] },
      },
    })
  })

  it('denies with Forbidden if a problem has no field', async () => {
    const webhook = admissionWebhook({
      for: PODS,
      validate: () => [{ message: 'frozen' }, { field: 'a', message: 'b' }],
    })
    expect((await review(webhook)).status).toEqual({ code: 403, reason: 'Forbidden', message: 'frozen; a: b' })
  })

  it('receives the stored object for a DELETE, and the context', async () => {
    const validate = vi.fn()
    const webhook = admissionWebhook({ for: PODS, operations: ['DELETE'], validate })
    await review(webhook, { operation: 'DELETE', object: null, oldObject: pod, dryRun: true })
    const context = { operation: 'DELETE', name: 'a', namespace: 'default', oldObject: pod, dryRun: true }
    expect(validate.mock.calls).toMatchObject([[pod, { ...context, userInfo: { username: 'ada' } }]])
  })

  it('sees a change between two integers that round to the same number', async () => {
    const webhook = admissionWebhook({
      for: PODS,
      validate: ({ spec }, { oldObject }) =>
        spec?.activeDeadlineSeconds === oldObject?.spec?.activeDeadlineSeconds ? [] : [{ message: 'immutable' }],
    })
    const [object, oldObject] = [1n, 2n].map((n) => ({ ...pod, spec: { activeDeadlineSeconds: 2n ** 62n + n } }))
    expect((await review(webhook, { operation: 'UPDATE', object, oldObject })).allowed).toBe(false)
  })
})

describe('an object that is being deleted', () => {
  const strict = admissionWebhook({ for: PODS, validate: () => [{ field: 'metadata.name', message: 'is too short' }] })

  it('may lose a finalizer despite an old problem', async () => {
    expect((await review(strict, finalizing(pod))).allowed).toBe(true)
  })

  it('is validated as usual if anything else changes', async () => {
    expect((await review(strict, finalizing(pod, { spec: {} }))).allowed).toBe(false)
  })

  it('is still denied to a user whom the function refuses', async () => {
    const webhook = admissionWebhook({ for: PODS, validate: () => [{ message: 'only the operator may do this' }] })
    expect((await review(webhook, finalizing(pod))).allowed).toBe(false)
  })

  it('keeps a finalizer that the function protects', async () => {
    const webhook = admissionWebhook({
      for: PODS,
      validate: ({ metadata }) => (metadata.finalizers ? [] : [{ message: 'keep the finalizer' }]),
    })
    expect((await review(webhook, finalizing(pod))).allowed).toBe(false)
  })

  it('is not mutated when it loses a finalizer', async () => {
    const webhook = admissionWebhook({ for: PODS, mutate: ({ spec }) => void spec!.containers.push({ name: 'proxy' }) })
    expect(await review(webhook, finalizing(pod))).toEqual({ uid: 'uid', allowed: true })
  })
})

describe('mutate', () => {
  it('sends no patch if nothing has changed', async () => {
    const webhook = admissionWebhook({
      for: PODS,
      mutate: ({ metadata }) => void Object.assign(metadata, { labels: undefined }),
    })
    expect(await review(webhook)).toEqual({ uid: 'uid', allowed: true, warnings: [] })
  })

  it('denies with its warnings, even if it catches the error of deny', async () => {
    const webhook = admissionWebhook({
      for: PODS,
      async mutate(_, { deny, warn }) {
        warn('late')
        await (async () => deny('no team'))().catch(() => {})
      },
    })
    expect(await review(webhook)).toEqual({
      uid: 'uid',
      allowed: false,
      warnings: ['late'],
      status: { code: 403, reason: 'Forbidden', message: 'no team' },
    })
  })

  it('fails if deny gets no string', async () => {
    const onError = vi.fn()
    await review(admissionWebhook({ for: PODS, mutate: (_, { deny }) => deny([] as never) }), {}, { onError })
    expect(onError.mock.calls[0]![0].message).toContain('deny() takes a string')
  })

  it('patches only the changed fields', async () => {
    const webhook = admissionWebhook({
      for: PODS,
      mutate({ metadata, spec }) {
        metadata.labels!['example.com/a~b'] = 'é😀'
        spec!.containers[0]!.image = 'nginx'
      },
    })
    expect(
      await review(webhook, { object: { ...pod, metadata: { labels: {} }, unknown: 2n ** 60n + 1n } }),
    ).toMatchObject({
      patchType: 'JSONPatch',
      patch: [
        { op: 'add', path: '/metadata/labels/example.com~1a~0b', value: 'é😀' },
        { op: 'add', path: '/spec/containers/0/image', value: 'nginx' },
      ],
    })
  })

  it('handles a long array whose items all move', async () => {
    const args = Array.from({ length: 20_000 }, (_, index) => String(index))
    const webhook = admissionWebhook({ for: PODS, mutate: ({ spec }) => void spec!.containers[0]!.args!.unshift('a') })
    const { patch } = await review(webhook, { object: { ...pod, spec: { containers: [{ args }] } } })
    expect(patch).toEqual([{ op: 'replace', path: '/spec/containers/0/args', value: ['a', ...args] }])
  })

  it('gives each of many concurrent callers the patch for its edits, unless it aborts or times out', async () => {
    const key = fc.constantFrom('a', 'b', '', '0', '-', 'a/b', '~1', '__proto__', 'constructor', 'toJSON')
    const large = fc.tuple(fc.constantFrom(2n ** 53n, 2n ** 63n - 4n, -(2n ** 63n)), fc.bigInt(0n, 3n))
    const { json } = fc.letrec<{ json: unknown }>((tie) => ({
      json: fc.oneof(
        { maxDepth: 3 },
        fc.oneof(
          fc.constantFrom(null, true, 0, 1.5, 'é'),
          large.map(([base, offset]) => base + offset),
        ),
        fc.array(tie('json'), { maxLength: 4, size: 'max' }),
        fc
          .array(fc.tuple(key, tie('json')), { maxLength: 4, size: 'max' })
          .map((entries) => Object.fromEntries(entries)),
      ),
    }))
    const edits = fc.array(
      fc.record({ at: fc.nat(), from: fc.nat(), key, action: fc.constantFrom('copy', 'remove', 'reverse') }),
    )
    const caller = fc.record({
      spec: fc.array(json, { minLength: 1, maxLength: 4 }),
      edits,
      workMs: fc.constantFrom(0, 500, 20_000),
      abortMs: fc.constantFrom(100, 30_000),
    })
    const valuesIn = (value: unknown): unknown[] => [
      value,
      ...Object.values(typeof value === 'object' ? (value ?? {}) : {}).flatMap(valuesIn),
    ]
    const edit = (spec: unknown, steps: typeof edits extends fc.Arbitrary<infer T> ? T : never): void => {
      for (const { at, from, key: name, action } of steps) {
        const values = valuesIn(spec)
        const containers = values.filter((value) => typeof value === 'object' && value !== null)
        const [target, copy] = [containers[at % containers.length]!, copyJSON(values[from % values.length])]
        if (Array.isArray(target)) {
          if (action === 'reverse') target.reverse()
          else if (action === 'copy') target.splice(from % (target.length + 1), 0, copy)
          else target.shift()
        } else if (action === 'copy') setOwn(target, name, copy)
        else Reflect.deleteProperty(target, name)
      }
    }

    await fc.assert(
      fc.property(fc.array(caller, { minLength: 1, maxLength: 4 }), async (callers) => {
        const clock = new FakeClock()
        const onError = vi.fn()
        const webhook = admissionWebhook({
          for: PODS,
          async mutate({ spec }, { name, signal }) {
            edit(spec, callers[Number(name)]!.edits)
            await delay(clock, callers[Number(name)]!.workMs, signal)
          },
        })
        const responses = callers.map(({ spec, abortMs }, index) => {
          const abort = new AbortController()
          clock.setTimeout(() => abort.abort(), abortMs)
          const sent = admissionReview({ uid: `${index}`, name: `${index}`, object: { spec } })
          return responseOf(webhook.fetch(reviewRequest(sent, { signal: abort.signal }), { clock, onError }))
        })
        await clock.step(30_000)
        for (const [index, { spec, edits: steps, workMs, abortMs }] of callers.entries()) {
          const { uid, allowed, patch = [] } = await responses[index]!
          const expected = copyJSON(spec)
          if (allowed) edit(expected, steps)
          expect(uid).toBe(`${index}`)
          expect(allowed).toBe(workMs < Math.min(abortMs, 9000))
          expect(patchJson({ spec: copyJSON(spec) }, patch as never)).toEqual({ spec: expected })
        }
        expect(onError).toHaveBeenCalledTimes(
          callers.filter(({ workMs, abortMs }) => workMs > 9000 && abortMs > 9000).length,
        )
      }),
    )
  })
})

describe('a failing function', () => {
  it.each<['validate' | 'mutate', unknown, string]>([
    ['validate', false, 'got false'],
    ['validate', true, 'got true'],
    ['validate', null, 'got null'],
    ['validate', 'too long', 'got a string'],
    ['validate', { message: 'too long' }, 'got an object'],
    ['validate', ['too long'], 'item 0 is a string'],
    ['validate', [{ field: ['spec'], message: 'a' }], 'item 0 is an object'],
    ['mutate', { ...pod }, 'must edit the object in place'],
    ['mutate', 'password', 'got a string'],
    ['mutate', false, 'must edit the object in place'],
  ])('denies if %s returns %j', async (option, result, message) => {
    const onError = vi.fn()
    expect(await review(admissionWebhook({ for: PODS, [option]: () => result }), {}, { onError })).toMatchObject(FAILED)
    expect(String(onError.mock.calls)).toContain(message)
  })

  it('denies without the error, and logs it if there is no onError', async () => {
    expectWarning(/a secret/)
    const webhook = admissionWebhook({ for: PODS, validate: () => Promise.reject(new Error('a secret')) })
    expect(await review(webhook)).toEqual({
      ...FAILED,
      uid: 'uid',
      status: { ...FAILED.status, reason: 'InternalError' },
    })
  })

  it.each([
    ['?timeout=1s', 750],
    ['?timeout=30s', 29_000],
    ['', 4000],
  ])('denies before the API server gives up: %j', async (query, deadlineMs) => {
    const clock = new FakeClock()
    const validate = vi.fn<(pod: unknown, context: AdmissionContext) => Promise<void>>(
      () => new Promise<void>(() => {}),
    )
    const webhook = admissionWebhook({ for: PODS, timeoutSeconds: 5, validate })
    const request = reviewRequest(admissionReview({ object: pod }), {}, query)
    const response = responseOf(webhook.fetch(request, { clock, onError: () => {} }))
    await clock.step(deadlineMs - 1)
    const { signal } = validate.mock.calls[0]![1]
    expect(signal.aborted).toBe(false)
    await clock.step(1)
    expect(signal.aborted).toBe(true)
    expect(await response).toMatchObject({ allowed: false, status: { message: expect.stringContaining('timed out') } })
  })
})

describe('a defined resource', () => {
  const even = z.int().refine((number) => number % 2 === 0, 'must be even')
  const status = z.object({ ready: even })
  const Widget = defineResource({
    group: 'example.com',
    kind: 'Widget',
    plural: 'widgets',
    storage: 'v1',
    versions: {
      v1: { spec: z.object({ size: even, parts: z.record(z.string(), z.array(even)).optional() }), status },
      v2: {
        spec: z.object({ count: z.int().refine((count) => count !== 4, 'must not be 4') }),
        status,
        convert: {
          toStorage: (v2) => ({ spec: { size: v2.spec.count }, status: v2.status }),
          fromStorage: (v1) => ({ spec: { count: v1.spec.size }, status: v1.status }),
        },
      },
    },
  })
  const widget = (spec: object, rest?: object) => ({
    apiVersion: 'example.com/v1',
    kind: 'Widget',
    metadata: {},
    spec,
    ...rest,
  })
  const schemas = admissionWebhook({ for: Widget })

  it('names the missing field for which mutate has thrown', async () => {
    const webhook = admissionWebhook({ for: Widget, mutate: ({ spec }) => void spec.size.toFixed() })
    expect((await review(webhook, { object: widget({}) })).status).toMatchObject({
      details: { causes: [{ field: 'spec.size' }] },
    })
  })

  it('enforces refinements, with field paths', async () => {
    expect((await review(schemas, { object: widget({ size: 1, parts: { 'a.io/b': [2, 3] } }) })).status).toMatchObject({
      message: 'spec.size: must be even; spec.parts[a.io/b][1]: must be even',
    })
  })

  it.each([
    [4, 'spec.count: must not be 4'],
    [3, 'spec.size: must be even'],
  ])('enforces those of the written version and of the storage version: %i', async (size, message) => {
    const request = { object: widget({ size }), requestKind: { version: 'v2' } }
    expect((await review(schemas, request)).status).toMatchObject({ message })
  })

  it('does not check an unchanged spec', async () => {
    const object = widget({ size: 1 }, { metadata: { labels: { a: 'b' } } })
    expect((await review(schemas, { operation: 'UPDATE', object, oldObject: widget({ size: 1 }) })).allowed).toBe(true)
  })

  it('checks a changed status', async () => {
    const update = {
      operation: 'UPDATE',
      object: widget({ size: 1 }, { status: { ready: 1 } }),
      oldObject: widget({ size: 1 }),
    }
    const { status: denial } = await review(admissionWebhook({ for: Widget, subresource: 'status' }), update)
    expect(denial).toMatchObject({ message: 'status.ready: must be even' })
  })

  it('calls validate only for an object that passes the schemas', async () => {
    const validate = vi.fn()
    for (const size of [1, 2]) await review(admissionWebhook({ for: Widget, validate }), { object: widget({ size }) })
    expect(validate.mock.calls).toMatchObject([[{ spec: { size: 2 } }, {}]])
  })

  it('denies an object of a version that it does not know', async () => {
    const object = widget({ size: 2 }, { apiVersion: 'example.com/v3' })
    expect(await review(schemas, { object }, { onError: () => {} })).toMatchObject(FAILED)
  })

  describe('under rules that list another version', () => {
    const inV2 = (count: number) => widget({ count }, { apiVersion: 'example.com/v2' })

    it('passes the storage version to validate', async () => {
      const validate = vi.fn()
      await review(admissionWebhook({ for: Widget, validate }), {
        operation: 'UPDATE',
        object: inV2(2),
        oldObject: inV2(6),
      })
      expect(validate.mock.calls).toMatchObject([[widget({ size: 2 }), { oldObject: widget({ size: 6 }) }]])
    })

    it('converts the changes of mutate back', async () => {
      const webhook = admissionWebhook({ for: Widget, mutate: ({ spec }) => void (spec.size *= 3) })
      expect((await review(webhook, { object: inV2(2) })).patch).toEqual([
        { op: 'replace', path: '/spec/count', value: 6 },
      ])
    })
  })

  it('accepts a fixture without an apiVersion', async () => {
    const webhook = admissionWebhook({ for: Widget, mutate: ({ spec }) => void (spec.size = 4) })
    expect(await review(webhook, { object: { metadata: {}, spec: { size: 2 } } })).toMatchObject({ allowed: true })
  })

  it('hides the saved fields of other versions from validate', async () => {
    const validate = vi.fn()
    const metadata = { annotations: { a: 'b', 'v2.conversion.freshread.dev/fields': '{"format":1,"fields":[]}' } }
    await review(admissionWebhook({ for: Widget, validate }), { object: widget({ size: 2 }, { metadata }) })
    expect(validate.mock.calls[0]![0].metadata).toEqual({ annotations: { a: 'b' } })
  })

  it('types the object', () => {
    admissionWebhook({ for: Widget, validate: ({ spec }) => void expectTypeOf(spec.size).toEqualTypeOf<number>() })
    admissionWebhook({ for: PODS, mutate: ({ spec }) => void expectTypeOf(spec).toEqualTypeOf<PodSpec | undefined>() })
    admissionWebhook({
      for: Widget,
      subresource: 'scale',
      validate: ({ spec }) => void expectTypeOf(spec?.replicas).toEqualTypeOf<number | undefined>(),
    })
    // @ts-expect-error A boolean is not a list of problems.
    admissionWebhook({ for: PODS, validate: () => false })
    // @ts-expect-error The function must edit the object.
    admissionWebhook({ for: PODS, mutate: (object) => ({ ...object }) })
  })
})

describe('options', () => {
  it('refuses a group without its version', () => {
    const options = { for: { apiVersion: 'apps', resource: 'deployments' }, validate() {} }
    expect(() => admissionWebhook(options)).toThrow('a version such as "v1" or "apps/v1"')
  })

  it('does not compile for a resource that a built-in API version lacks', () => {
    // @ts-expect-error The plural is missing.
    admissionWebhook({ for: { apiVersion: 'apps/v1', resource: 'deployment' }, validate() {} })
    // @ts-expect-error Deployments are in another group.
    admissionWebhook({ for: { apiVersion: 'v1', resource: 'deployments' }, validate() {} })
    expect(admissionWebhook({ for: { apiVersion: 'a.io/v1', resource: 'others' }, validate() {} }).path).toContain(
      'others',
    )
  })

  const validate = () => {}

  it.each<[object, string, object]>([
    [{ for: PODS, validate }, 'validate.pods.v1.core', { apiGroups: [''], operations: ['CREATE', 'UPDATE'] }],
    [{ for: PODS, validate, operations: ['DELETE'] }, 'validate.pods.v1.core', { resources: ['pods'] }],
    [{ for: PODS, mutate: validate }, 'mutate.pods.v1.core', { apiVersions: ['v1'], resources: ['pods'] }],
    [
      { for: PODS, subresource: 'exec', validate },
      'validate.exec.pods.v1.core',
      { resources: ['pods/exec'], operations: ['CONNECT'] },
    ],
    [{ for: { apiVersion: 'batch/v1', resource: 'jobs' }, validate, name: 'a.b.c' }, 'a.b.c', { apiGroups: ['batch'] }],
  ])('become a registration: %#', (options, name, rule) => {
    expect(admissionWebhook(options as never)).toMatchObject({
      path: `/${name}`,
      registration: { webhook: { name, rules: [rule] } },
    })
  })

  it.each<[object, string]>([
    [{ validate }, 'option "for" is required'],
    [{ for: PODS }, 'option "validate" or "mutate" is required'],
    [{ for: PODS, validate, mutate: validate }, 'pass either "validate" or "mutate"'],
    [{ for: PODS, valdate: validate }, 'did you mean "validate"?'],
    [{ for: { apiVersion: 'v1', kind: 'Pod' }, validate }, 'unknown option "kind"'],
    [{ for: { apiVersion: 'v1' }, validate }, 'option "for" must be'],
    [{ for: { apiVersion: 'v1', resource: 'Pod' }, validate }, 'a lower-case plural'],
    [{ for: PODS, validate, name: 'pods' }, 'at least three segments'],
    [{ for: PODS, validate, operations: ['create'] }, 'one or more of CREATE'],
    [{ for: PODS, mutate: validate, operations: ['DELETE'] }, 'only "validate" can review a DELETE'],
    [{ for: PODS, validate, objectSelector: { app: 'web' } }, 'the options are matchLabels, matchExpressions'],
    [{ for: PODS, validate, timeoutSeconds: 5000 }, 'from 1 to 30'],
    [{ for: PODS, validate, reinvocationPolicy: 'Never' }, 'needs "mutate"'],
  ])('are refused: %#', (options, message) => {
    expect(() => admissionWebhook(options as never)).toThrow(message)
  })
})

it.each<[number, string, () => Request]>([
  [405, 'the method must be POST, got GET', () => reviewRequest('', { method: 'GET', body: null })],
  [
    415,
    'must be application/json, got "text/html"',
    () => reviewRequest('{}', { headers: { 'content-type': 'text/html' } }),
  ],
  [413, 'the body exceeds 7 MiB', () => reviewRequest(' '.repeat(7 * 2 ** 20 + 1))],
  [400, 'JSON', () => reviewRequest('{')],
  [400, 'apiVersion and kind must be', () => reviewRequest('null')],
  [400, 'request must be an object', () => reviewRequest({ ...admissionReview({}), request: null })],
  [400, 'request.uid must be a string', () => reviewRequest(admissionReview({ uid: 1 }))],
  [400, 'request.operation must be one of', () => reviewRequest(admissionReview({ operation: 'GET' }))],
  [400, 'request.object must be an object', () => reviewRequest(admissionReview({ object: [] }))],
])('refuses a request with %i: %s', async (code, message, createRequest) => {
  const response = await admissionWebhook({ for: PODS, validate() {} }).fetch(createRequest())
  expect(response.status).toBe(code)
  expect(await response.json()).toMatchObject({ kind: 'Status', code, message: expect.stringContaining(message) })
})
