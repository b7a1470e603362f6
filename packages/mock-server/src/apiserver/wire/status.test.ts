import type { Status } from '@freshread/core'
import {
  invalid as fieldInvalid,
  newInvalid,
  newNotFound,
  newTooLargeResourceVersionError,
  required,
} from '@freshread/core/apiserver'
import { describe, expect, it } from 'vitest'
import { newPageNotFound } from './errors.ts'
import { headerText } from './header-text.ts'
import { WarningRecorder } from './headers.ts'
import { respondError, respondTimeout } from './status.ts'
import { bodyText, contextOf } from '../../../test/wire.ts'

describe('respondError', () => {
  const notFound = newNotFound({ group: 'apps', resource: 'deployments' }, 'x')

  it("responds with the error's Status", () => {
    const response = respondError(contextOf(), notFound)
    expect(response.status).toBe(404)
    expect(response.headers['content-type']).toBe('application/json')
    expect(bodyText(response)).toBe(
      '{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"deployments.apps \\"x\\" not found","reason":"NotFound","details":{"name":"x","group":"apps","kind":"deployments"},"code":404}\n',
    )
  })

  it('sets Retry-After if the Status has retryAfterSeconds', () => {
    expect(respondError(contextOf(), newTooLargeResourceVersionError(9, 5, 1)).headers['retry-after']).toBe('1')
    expect(respondError(contextOf(), newTooLargeResourceVersionError(9, 5, 0)).headers['retry-after']).toBeUndefined()
  })

  it('exposes only the message of other errors', () => {
    const response = respondError(contextOf(), new Error('boom'))
    expect(JSON.parse(bodyText(response))).toEqual({
      kind: 'Status',
      apiVersion: 'v1',
      metadata: {},
      status: 'Failure',
      message: 'boom',
      code: 500,
    })
  })

  it('truncates very long messages', () => {
    const value = 'x'.repeat(3_000_000)
    const invalid = newInvalid({ group: '', kind: 'Pod' }, 'a', [fieldInvalid('a', value, ''), required('b', '')])
    const { message, details } = JSON.parse(bodyText(respondError(contextOf(), invalid))) as Status
    expect(message!.slice(0, 42)).toBe('Pod "a" is invalid: [a: Invalid value: "xx')
    expect(message!.slice(-34)).toMatch(/^x+… and 19\d{5} more characters$/)
    expect(details!.causes!.map((cause) => cause.message!.slice(-16))).toEqual([' more characters'])
    const tooLong = respondError(contextOf(), new Error(value))
    expect(bodyText(tooLong).length).toBeLessThan(1_100_000)
  })

  it('returns the original error as JSON if the Accept header requests a Table', () => {
    const response = respondError(contextOf({ accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' }), notFound)
    expect(response.status).toBe(404)
    expect(bodyText(response)).toMatch(/^\{\n {2}"kind": "Status"/)
    expect(respondError(contextOf({ accept: 'application/yaml' }), notFound).headers['content-type']).toBe(
      'application/yaml',
    )
  })

  it('uses text/plain for the 404 of an unknown path and the 504 of a request timeout', () => {
    const missing = respondError(contextOf(), newPageNotFound())
    expect([missing.status, bodyText(missing), missing.headers['x-content-type-options']]).toEqual([
      404,
      '404 page not found\n',
      'nosniff',
    ])
    const late = respondTimeout(contextOf())
    expect([late.status, late.headers['content-type']]).toEqual([504, 'text/plain; charset=utf-8'])
    expect(bodyText(late)).toBe(
      '{"metadata":{},"status":"Failure","message":"Timeout: request did not complete within the allotted timeout","reason":"Timeout","details":{},"code":504}\n',
    )
  })
})

describe('WarningRecorder', () => {
  it('emits each warning once, in quotes', () => {
    const warnings = new WarningRecorder()
    for (const text of ['unknown field "a"', 'unknown field "a"', 'back\\slash', 'two\nlines', '']) warnings.add(text)
    expect(warnings.headers()).toEqual(['299 - "unknown field \\"a\\""', '299 - "back\\\\slash"'])
    const context = contextOf()
    context.warnings.add('careful')
    expect(respondError(context, newPageNotFound()).headers['warning']).toEqual(['299 - "careful"'])
  })

  it('truncates warnings whose total length exceeds the limit', () => {
    const warnings = new WarningRecorder()
    for (let i = 0; i < 40; i++) warnings.add(`${i} ${'é'.repeat(300)}`)
    const headers = warnings.headers()
    expect(headers.length).toBe(16)
    expect(Array.from(headerText(headers[0]!)).length).toBe(256 + '299 - ""'.length)
  })
})
