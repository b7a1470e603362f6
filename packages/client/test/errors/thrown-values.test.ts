// Whatever an application's function throws, the client passes on that value and keeps running.
import { inspect } from 'node:util'
import axios from 'axios'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { admissionWebhook } from '../../src/extension.ts'
import { conversionWebhook } from '../../src/extension/webhooks/conversion.ts'
import * as client from '../../src/index.ts'
import { fieldsOf } from '../../src/lib/thrown.ts'
import { runOperator } from '../../src/node.ts'
import { isPermanent, retryAfterOf } from '../../src/failures/classify.ts'
import { mapsOf } from '../support/clusters/operator-cluster.ts'
import { withOptions } from '../support/operator-replica.ts'
import { admissionReview, responseOf, reviewRequest } from '../support/reviews.ts'
import { openResponse, statusResponse, stubClient } from '../support/stubs/stub-client.ts'
import { thrownValues } from './thrown-values.ts'
import { configMap } from '../../../../test/support/objects.ts'

const MAP = configMap('a', { namespace: 'default', uid: 'u', resourceVersion: '1' })
/** As Google Cloud Storage and Octokit throw it. */
const FOREIGN_404 = { code: 404, response: { headers: {} } }

function serveMap({ pathname, searchParams }: URL, request: Request): Response {
  if (searchParams.has('sendInitialEvents')) return statusResponse(422)
  if (searchParams.has('watch')) return openResponse(request)
  if (pathname.endsWith('/a')) return Response.json(MAP)
  return Response.json({ apiVersion: 'v1', kind: 'ConfigMapList', metadata: { resourceVersion: '1' }, items: [MAP] })
}

interface Thrower {
  (): never
  calls: number
  /** Fails unless this is the thrown value. `expect` would read its fields. */
  check(error: unknown): void
}

function forAnyValue(test: (thrower: Thrower) => Promise<void>): Promise<void> {
  // The test runner cannot print every value, so a function hides it.
  const hidden = thrownValues.map((value) => () => value)
  const property = fc.property(hidden, (reveal) => {
    const value = reveal()
    const thrower = (): never => {
      thrower.calls++
      throw value
    }
    thrower.calls = 0
    thrower.check = (error: unknown) => {
      if (!Object.is(error, value)) expect.fail(`The value was replaced by ${inspect(error)}`)
    }
    return test(thrower)
  })
  return fc.assert(property, {
    numRuns: 60,
    endOnFailure: true,
    examples: [[() => FOREIGN_404], [() => undefined], [() => null]],
  })
}

async function errorOf({ clock }: ReturnType<typeof stubClient>, call: Promise<unknown>): Promise<unknown> {
  let result: unknown = 'a hang'
  call.then(
    () => (result = 'a success'),
    (error) => (result = error),
  )
  await clock.step(120_000)
  return result
}

it('an operator logs and retries a reconcile', () =>
  forAnyValue(async (reconcile) => {
    const { kube, clock, warnings } = stubClient(serveMap)
    const stop = new AbortController()
    const ended = runOperator({
      name: 'op',
      client: kube,
      leaderElection: false,
      signal: stop.signal,
      ...withOptions({ reconcile }),
    })
    await Promise.all([ended, clock.step(100).then(() => stop.abort())])
    expect(reconcile.calls).toBeGreaterThan(1)
    expect(warnings.join()).toContain('failed to reconcile')
  }))

it.each(['validate', 'mutate'])('a webhook denies the request if %s throws', (name) =>
  forAnyValue(async (thrower) => {
    const webhook = admissionWebhook({
      for: { apiVersion: 'v1', resource: 'configmaps' },
      [name as 'validate']: thrower,
    })
    const response = webhook.fetch(reviewRequest(admissionReview({ object: MAP })), { onError: thrower.check })
    expect(await responseOf(response)).toMatchObject({ allowed: false, status: { code: 500 } })
  }),
)

it('a conversion names the object', () =>
  forAnyValue(async (convert) => {
    const request = {
      uid: 'u',
      desiredAPIVersion: 'example.com/v2',
      objects: [{ ...MAP, apiVersion: 'example.com/v1' }],
    }
    const review = reviewRequest({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'ConversionReview', request })
    const response = conversionWebhook({ crd: 'maps.example.com', convert }).fetch(review, { onError() {} })
    expect(await responseOf(response)).toMatchObject({ result: { message: expect.stringContaining('default/a') } })
  }))

describe.each(['headers', 'fetch'])('if %s throws', (option) => {
  it.each<[string, (maps: client.ResourceClient) => Promise<unknown>]>([
    ['a read', (maps) => maps.get('a')],
    ['a write', (maps) => maps.update(MAP)],
    ['a write that waits', (maps) => maps.update(MAP, { waitForServerMs: 2000 })],
  ])('%s rejects with the value', (_, call) =>
    forAnyValue(async (thrower) => {
      const stub = stubClient(serveMap, { [option]: thrower })
      // The session inspects an error further if a listener receives it.
      stub.kube.session.on('response', () => {})
      thrower.check(await errorOf(stub, call(mapsOf(stub.kube))))
    }),
  )

  it('a wait rejects with the value or times out', () =>
    forAnyValue(async (thrower) => {
      const stub = stubClient(serveMap, { [option]: thrower })
      const error = await errorOf(stub, client.waitForCondition(mapsOf(stub.kube), 'a', 'Ready', { timeoutMs: 1000 }))
      if (fieldsOf(error).code !== DOMException.TIMEOUT_ERR) thrower.check(error)
    }))

  it('an informer recovers', () =>
    forAnyValue(async (thrower) => {
      const failAtFirst = () => (thrower.calls < 6 ? thrower() : {})
      const { kube, clock } =
        option === 'headers'
          ? stubClient(serveMap, { headers: failAtFirst })
          : stubClient((...args) => (failAtFirst(), serveMap(...args)))
      const informer = new client.Informer(mapsOf(kube)).start()
      await clock.step(120_000)
      expect(informer.synced).toBe(true)
      await kube.close()
    }))
})

it('a read rejects with the value of an axios interceptor', () =>
  forAnyValue(async (thrower) => {
    const instance = axios.create({ baseURL: 'http://kube.test' })
    instance.interceptors.request.use(thrower)
    const stub = stubClient(serveMap)
    const kube = new client.KubeClient({ axios: instance, session: stub.kube.session })
    const error = await errorOf(stub, mapsOf(kube).get('a'))
    // An axios error may be copied, to remove its credentials. One with a response becomes a KubeError.
    if (fieldsOf(error).isAxiosError !== true && !(error instanceof client.KubeError && error.code >= 300))
      thrower.check(error)
  }))

describe('if a callback throws', () => {
  it.each<[string, (maps: client.ResourceClient, callback: () => never) => Promise<unknown>]>([
    ['waitFor', (maps, callback) => client.waitFor(maps, 'a', callback)],
    ['createOrUpdate', (maps, callback) => maps.createOrUpdate(MAP, callback)],
    [
      'retryOnConflict',
      (maps, callback) => client.retryOnConflict(callback, { clock: maps.client.session.options.clock }),
    ],
  ])('%s rejects with the value', (_, call) =>
    forAnyValue(async (thrower) => {
      const stub = stubClient(serveMap)
      thrower.check(await errorOf(stub, call(mapsOf(stub.kube), thrower)))
    }),
  )

  it('an informer warns of its index', () =>
    forAnyValue(async (index) => {
      const { kube, clock, warnings } = stubClient(serveMap)
      new client.Informer(mapsOf(kube), { indexes: { index } }).start()
      await clock.step(1000)
      expect(warnings.join()).toContain('Index "index" failed')
      await kube.close()
    }))
})

const { isKubeError, isApplyError, isJobFailedError, isNotFound, isConflict, mayHaveBeenApplied } = client

it.each(Object.entries({ isKubeError, isApplyError, isJobFailedError, isNotFound, isConflict, mayHaveBeenApplied }))(
  '%s accepts any value',
  (_, guard) => fc.assert(fc.property(thrownValues, (value) => typeof guard(value) === 'boolean')),
)

describe('a refusal by the API server', () => {
  class Subclass extends client.KubeError {
    override readonly name = 'Subclass' as never
  }

  it.each([
    ['a subclass', new Subclass(404, undefined), true],
    ['an early release', { name: 'KubeError', code: 404, reason: '', response: undefined }, true],
    ['a wrapper with the Status', { code: 404, status: { kind: 'Status' }, response: {} }, true],
    ['another library', FOREIGN_404, false],
    ['another library that uses fetch', { code: 403, response: new Response() }, false],
  ])('is classified correctly for the error of %s', (_, error, expected) => expect(isPermanent(error)).toBe(expected))
})

it("honours the Retry-After in another library's error", () => {
  expect(retryAfterOf({ code: 429, response: { headers: new Headers({ 'retry-after': '3' }) } }, 0)).toBe(3000)
})
