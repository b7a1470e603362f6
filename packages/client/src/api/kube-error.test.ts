import { inspect } from 'node:util'
import { describe, expect, it } from 'vitest'
import {
  KubeError,
  isAlreadyExists,
  isConflict,
  isForbidden,
  isGone,
  isNotFound,
  isUnknownPath,
  responseError,
  watchError,
} from './kube-error.ts'
import { failedAttempt } from './transport/retry/failed-attempt.ts'

const REQUEST = { method: 'GET', url: 'https://user:secret@kube.test/api/v1/pods?labelSelector=a' }
const SUFFIX = ' (GET https://kube.test/api/v1/pods)'

describe('the message', () => {
  it.each([
    ['', 'The server responded with 502'],
    [' \n', 'The server responded with 502'],
    ['\tBad\r\n\u001b gateway\n', 'The server responded with 502: Bad gateway'],
    ['x'.repeat(500), `The server responded with 502: ${'x'.repeat(500)}`],
    ['x'.repeat(501), `The server responded with 502: ${'x'.repeat(500)}…`],
    ['{"message":"not a Status"}', 'The server responded with 502: {"message":"not a Status"}'],
    ['{"kind":"Status","message":"no route"}', 'no route'],
  ])('quotes body %#, and names the request without its password and query', async (body, message) => {
    const error = await responseError(new Response(body, { status: 502 }), REQUEST)
    expect(error.message).toBe(message + SUFFIX)
  })

  it('omits the request if the Status names an object', async () => {
    const status = { kind: 'Status', message: 'pods "a" not found', details: { name: 'a' } }
    const error = await responseError(Response.json(status, { status: 404 }), REQUEST)
    expect(error.message).toBe('pods "a" not found')
  })
})

describe("the API server's own timeout", () => {
  const MESSAGE = 'Timeout: request did not complete within the allotted timeout'
  const BODY = `{"metadata":{},"status":"Failure","message":"${MESSAGE}","reason":"Timeout","details":{},"code":504}\n`

  it.each(['pods', 'secrets'])('has a reason and a status for %s, although its body has no kind', async (resource) => {
    const url = `https://kube.test/api/v1/${resource}`
    const error = await responseError(new Response(BODY, { status: 504 }), { method: 'GET', url })
    expect(error).toMatchObject({ code: 504, reason: 'Timeout', message: `${MESSAGE} (GET ${url})` })
    expect(error.status).toEqual(JSON.parse(BODY))
  })

  it('is retried like a 504 without a Status', async () => {
    const error = await responseError(new Response(BODY, { status: 504 }), REQUEST)
    expect(failedAttempt(error, 0).outcome.kind).toBe('unavailable')
  })

  it.each([
    [504, '{"message":"Endpoint request timed out","code":504}'],
    [504, '{"status":"Failure","reason":"Timeout","message":{},"code":504}'],
    [502, BODY],
  ])("is not confused with a gateway's %i %s", async (status, body) => {
    expect(await responseError(new Response(body, { status }), REQUEST)).toMatchObject({
      reason: '',
      status: undefined,
    })
  })
})

describe('the response', () => {
  it.each([302, 401])('is not printed if a %i has a Location', async (status) => {
    const location = 'https://login.test/?token=hunter2'
    const error = await responseError(new Response('', { status, headers: { location } }), REQUEST)
    expect(inspect(error, { depth: null })).not.toContain('hunter2')
    expect((error.response as Response).headers.get('location')).toBe(location)
  })

  it("is not quoted if it is a redirect, whose body repeats the target's query", async () => {
    const location = 'https://login.test/?token=hunter2'
    const error = await responseError(new Response(location, { status: 307, headers: { location } }), REQUEST)
    expect(error.message).toMatch(/^The server responded with 307: a redirect to https:\/\/login.test\/; use/)
  })

  it('is enumerable otherwise', async () => {
    expect(Object.keys(await responseError(new Response('', { status: 401 }), REQUEST))).toContain('response')
  })
})

describe.each<[string, (code: number, reason: string) => unknown]>([
  ['KubeClient', (code, reason) => new KubeError(code, { kind: 'Status', reason })],
  ['axios', (status, reason) => ({ code: 'ERR_BAD_REQUEST', response: { status, data: { kind: 'Status', reason } } })],
  ['client-node', (code, reason) => ({ code, body: JSON.stringify({ kind: 'Status', reason }) })],
])('an error of %s', (_, errorOf) => {
  it.each([
    [409, 'Conflict', [isConflict]],
    [409, 'AlreadyExists', [isAlreadyExists]],
    [403, 'Forbidden', [isForbidden]],
    [401, 'Unauthorized', []],
    [404, 'NotFound', [isNotFound]],
    [410, 'Expired', [isGone]],
    [500, 'InternalError', []],
  ])('with %i %s passes only its own guard', (code, reason, guards) => {
    const all = [isAlreadyExists, isConflict, isForbidden, isNotFound, isGone]
    expect(all.filter((guard) => guard(errorOf(code, reason)))).toEqual(guards)
  })
})

it.each([
  [404, undefined, true],
  [404, { details: {} }, true],
  [404, { details: { name: 'a' } }, false],
  [403, undefined, false],
])('a %i with the Status %j is for an unknown path: %s', (code, status, isUnknown) => {
  expect(isUnknownPath(new KubeError(code, status && { kind: 'Status', ...status }))).toBe(isUnknown)
})

it.each([
  [{ code: 403, reason: 'Expired' }, 403],
  [{ reason: 'Expired' }, 410],
  [{ reason: 'Gone' }, 410],
  [{ reason: 'TooManyRequests' }, 429],
  [{ reason: 'Timeout' }, 504],
  [{}, 500],
])("gives a watch's ERROR event %j the code %i", (status, code) => {
  expect(watchError({ kind: 'Status', ...status }).code).toBe(code)
})
