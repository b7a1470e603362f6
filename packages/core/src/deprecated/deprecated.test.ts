import { describe, expect, it } from 'vitest'
import { newServerTimeout } from '../apimachinery/api-errors.ts'
import * as core from '../index.ts'
import { FakeClock } from '../testing.ts'

const groupResource = { group: '', resource: 'pods' }
const statusError = (code: number, reason: string) =>
  new core.StatusError({ ...core.newBadRequest('').status, code, reason })

describe('deprecated exports', () => {
  it.each([
    ['BadRequest', 400, core.isBadRequest],
    ['Unauthorized', 401, core.isUnauthorized],
    ['Forbidden', 403, core.isForbidden],
    ['MethodNotAllowed', 405, core.isMethodNotSupported],
    ['NotAcceptable', 406, core.isNotAcceptable],
    ['Gone', 410, core.isGone],
    ['RequestEntityTooLarge', 413, core.isRequestEntityTooLarge],
    ['UnsupportedMediaType', 415, core.isUnsupportedMediaType],
    ['Invalid', 422, core.isInvalid],
    ['InternalError', 500, core.isInternalError],
    ['ServiceUnavailable', 503, core.isServiceUnavailable],
  ])('recognise %s by reason or by code', (reason, code, guard) => {
    const errors = [statusError(0, reason), statusError(code, 'Unknown'), statusError(404, 'NotFound')]
    expect(errors.map((error) => guard(error))).toEqual([true, true, false])
  })

  it('return the same values as in the first release', () => {
    expect(['7', 'x'].map(core.tryParseInt64)).toEqual([7n, undefined])
    expect(core.compareResourceVersion('9', '10')).toBe(-1)
    expect(() => core.compareResourceVersion('0', '1')).toThrow('not well formed: 0')
    expect(core.maxResourceVersion).toBe(2n ** 64n - 1n)
    expect(core.suggestsClientDelay(core.newTooManyRequests('', 3))).toBe(3)
    expect(core.newGone('gone').status).toMatchObject({ code: 410, reason: 'Gone' })
    expect(String(core.LabelSelector.fromSet({ app: 'web' }))).toBe('app=web')
  })

  it('recognise a ServerTimeout, and its delay even if that is zero', () => {
    const error = newServerTimeout(groupResource, 'list', 0)
    expect(core.isServerTimeout(error)).toBe(true)
    expect(core.isServerTimeout(statusError(500, 'InternalError'))).toBe(false)
    expect(core.suggestsClientDelay(error)).toBe(0)
  })

  it.each([
    ['no details', core.newBadRequest('')],
    ['details without a delay', core.newNotFound(groupResource, 'a')],
  ])('suggest no delay for an error with %s', (_, error) => {
    expect(core.suggestsClientDelay(error)).toBeUndefined()
  })

  it.each([
    ['10', '10', 0],
    ['10', '9', 1],
  ])('compare resource version %s with %s as numbers', (a, b, order) => {
    expect(core.compareResourceVersion(a, b)).toBe(order)
  })

  it('name the accepted media types of a conversion', () => {
    expect(core.newNotAcceptableConversion('Table', ['application/json', 'application/yaml']).status).toMatchObject({
      code: 406,
      reason: 'NotAcceptable',
      message:
        'only the following media types are accepted when converting to Table: application/json, application/yaml',
    })
  })

  it('report the number of objects as a metric', () => {
    const registry = new core.MetricsRegistry()
    core.observeObjectCount(registry, groupResource, () => 3)
    expect(registry.toText()).toContain('apiserver_resource_objects{group="",resource="pods"} 3')
  })

  it('StoredObject.json and jsonLine share one encoded buffer', () => {
    const stored = core.StoredObject.at('/pods/a', 2, { metadata: { name: 'a' } })
    expect(new TextDecoder().decode(stored.json)).toBe('{"metadata":{"name":"a","resourceVersion":"2"}}')
    expect(stored.json.buffer).toBe(stored.jsonLine.buffer)
    stored.forms.set('key', 1)
    expect(stored.forms.get('key')).toBe(1)
  })

  it("CacheDelegator's ready(), state() and restart() still control the cache", async () => {
    const clock = new FakeClock()
    const kv = new core.MemoryKV({ clock })
    const resource = core.createResourceStorage({ kv, clock, groupResource, resourcePrefix: '/pods' })
    const delegator = resource.storage as core.CacheDelegator
    await delegator.ready()
    expect(delegator.state().ready).toBe(true)
    delegator.restart()
    expect(delegator.state().ready).toBe(false)
    await resource.close()
  })
})
