import { describe, expect, it } from 'vitest'
import {
  newBadRequest,
  newNotFound,
  newResourceExpired,
  newTimeoutError,
  newTooLargeResourceVersionError,
} from './api-errors.ts'
import {
  findStatusError,
  isAlreadyExists,
  isNotFound,
  isResourceExpired,
  isTimeout,
  isTooLargeResourceVersion,
  isTooManyRequests,
} from './guards.ts'
import { StatusError } from './status.ts'

const pods = { group: '', resource: 'pods' }
const errorWith = (fields: object): Error => ({ name: 'Error', message: 'failed', ...fields })

describe('guards', () => {
  it('identify errors by their reason', () => {
    expect(isNotFound(newNotFound(pods, 'a'))).toBe(true)
    expect(isNotFound(newBadRequest('no'))).toBe(false)
    expect(isNotFound(new Error('not found'))).toBe(false)
    expect(isNotFound(undefined)).toBe(false)
    expect(isResourceExpired(newResourceExpired('old'))).toBe(true)
  })

  it('use the status code if the reason is unknown', () => {
    expect(isNotFound(new StatusError({ metadata: {}, code: 404 }))).toBe(true)
    expect(isNotFound(new StatusError({ metadata: {}, code: 404, reason: 'SomethingNew' }))).toBe(true)
    expect(isNotFound(new StatusError({ metadata: {}, code: 404, reason: 'BadRequest' }))).toBe(false)
    expect(isTooManyRequests(new StatusError({ metadata: {}, code: 429, reason: 'Timeout' }))).toBe(true)
  })

  it('follow causes', () => {
    const status = newNotFound(pods, 'a')
    const wrapped = new Error('wrapped', { cause: new Error('twice', { cause: status }) })
    expect(isNotFound(wrapped)).toBe(true)
    expect(findStatusError(wrapped)).toBe(status)
  })

  it('distinguish ResourceVersionTooLarge from other timeouts', () => {
    expect(isTooLargeResourceVersion(newTooLargeResourceVersionError(5, 4, 0))).toBe(true)
    const plain = newTimeoutError('request did not complete within the allotted timeout', 0)
    expect(isTimeout(plain)).toBe(true)
    expect(isTooLargeResourceVersion(plain)).toBe(false)
    const causes = [{ reason: 'ResourceVersionTooLarge' }]
    expect(isTooLargeResourceVersion(new StatusError({ metadata: {}, code: 429, details: { causes } }))).toBe(false)
  })
})

describe.each<[string, (status: object) => object]>([
  ['KubeClient', (status) => ({ status: { kind: 'Status', ...status } })],
  ['another copy of core', (status) => ({ status: { status: 'Failure', ...status } })],
  ['axios', (status) => ({ status: 400, response: { data: { kind: 'Status', ...status } } })],
  ['client-node', (status) => ({ body: JSON.stringify({ kind: 'Status', ...status }) })],
])('an error of %s', (_, fieldsOf) => {
  const errorOf = (status: object): Error => errorWith(fieldsOf(status))
  const guards = [isNotFound, isAlreadyExists, isTooManyRequests, isTooLargeResourceVersion]

  it.each([
    [{ code: 404, reason: 'NotFound' }, [isNotFound]],
    [{ code: 409, reason: 'AlreadyExists' }, [isAlreadyExists]],
    [{ code: 429, reason: 'Timeout' }, [isTooManyRequests]],
    [{ code: 504, details: { causes: [{ reason: 'ResourceVersionTooLarge' }] } }, [isTooLargeResourceVersion]],
    [{ code: 409, reason: 'Conflict' }, []],
  ])('with the Status %j is matched only by the guard for that Status', (status, expected) => {
    expect(guards.filter((guard) => guard(errorOf(status)))).toEqual(expected)
  })

  it('is recognized as a cause', () => {
    expect(isNotFound(new Error('wrapped', { cause: errorOf({ code: 404 }) }))).toBe(true)
  })
})

it.each([{ status: 404 }, { status: { code: 404 } }, { body: '404 page not found' }, { body: 'null', response: null }])(
  'an error with %j carries no Status',
  (fields) => {
    expect(isNotFound(errorWith(fields))).toBe(false)
  },
)

it("prefers a StatusError among the causes to an outer error's Status", () => {
  const outer = errorWith({ status: { kind: 'Status', code: 404 }, cause: newResourceExpired('old') })
  expect(isResourceExpired(outer)).toBe(true)
})

it("uses the code of a client's error whose response was plain text, as for an unknown API group", () => {
  const fields = { name: 'KubeError', code: 404, status: undefined }
  expect(isNotFound(errorWith(fields))).toBe(true)
})

it('ignores the numeric code of any other error', () => {
  expect(isNotFound(errorWith({ code: 404 }))).toBe(false)
})

it.each(['status', 'body', 'response'])('follows the cause of an error whose %s getter throws', (field) => {
  const cause = errorWith({ status: { kind: 'Status', reason: 'NotFound' } })
  const get = (): never => {
    throw new TypeError('unusable')
  }
  expect(isNotFound(Object.defineProperty(new Error('outer', { cause }), field, { get }))).toBe(true)
})
