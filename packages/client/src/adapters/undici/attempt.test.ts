import { getEventListeners, once } from 'node:events'
import { text } from 'node:stream/consumers'
import { setImmediate } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { codedError } from '../../lib/coded-error.ts'
import { CallerController, type DispatchHandler, sendAttempt, wasRefused } from './attempt.ts'

/** An attempt whose dispatcher is the test. `calls` records what the attempt asks of the connection. */
function setUp() {
  const stop = new AbortController()
  const calls: string[] = []
  const connection = {
    abort: (reason: unknown) => void calls.push(`abort ${String(reason)}`),
    pause: () => void calls.push('pause'),
    resume: () => void calls.push('resume'),
  }
  let handler!: Required<DispatchHandler>
  const dispatch = (_: unknown, given: DispatchHandler): boolean => Boolean((handler = given as typeof handler))
  const attempt = sendAttempt(dispatch, { method: 'GET', path: '/' }, stop.signal)
  const respond = () => {
    handler.onRequestStart(connection, undefined)
    handler.onResponseStart(connection, 103, {})
    handler.onResponseStart(connection, 200, {})
    return attempt
  }
  return { stop, calls, connection, handler, attempt, respond }
}

describe('an attempt', () => {
  it('returns the final response with its trailers, and leaves the connection open', async () => {
    const { stop, calls, connection, handler, respond } = setUp()
    const response = await respond()
    handler.onResponseData(connection, Buffer.from('body'))
    handler.onResponseEnd(connection, { checksum: '1' })
    expect(await text(response.body)).toBe('body')
    expect(response).toMatchObject({ status: 200, trailers: { checksum: '1' } })
    expect(calls).toEqual([])
    expect(getEventListeners(stop.signal, 'abort')).toEqual([])
  })

  it('pauses the connection until a large chunk has been read', async () => {
    const { calls, connection, handler, respond } = setUp()
    const { body } = await respond()
    handler.onResponseData(connection, Buffer.alloc(1))
    handler.onResponseData(connection, Buffer.alloc(2 ** 20))
    expect(calls).toEqual(['pause'])
    body.read(body.readableLength)
    expect(calls).toEqual(['pause', 'resume'])
  })

  it('frees the connection of an abandoned body', async () => {
    const { calls, respond } = setUp()
    await once((await respond()).body.destroy(), 'close')
    expect(calls).toEqual(['abort undefined'])
  })

  it('aborts a request that was still queued when the caller aborted', async () => {
    const { stop, calls, connection, handler, attempt } = setUp()
    const reason = new Error('enough')
    stop.abort(reason)
    await expect(attempt).rejects.toBe(reason)
    await setImmediate()
    handler.onRequestStart(connection, undefined)
    expect(calls).toEqual(['abort Error: enough'])
  })

  it.each([
    ['UND_ERR_CLOSED', false, true],
    ['UND_ERR_DESTROYED', false, true],
    ['UND_ERR_DESTROYED', true, false],
    ['ECONNREFUSED', false, false],
  ])('that fails with %s (started: %s) was refused by its dispatcher: %s', async (code, hasStarted, isRefused) => {
    const { connection, handler, attempt } = setUp()
    if (hasStarted) handler.onRequestStart(connection, undefined)
    handler.onResponseError(connection, codedError(code, 'failed'))
    expect(await attempt.catch(wasRefused)).toBe(isRefused)
  })
})

describe("the caller's controller", () => {
  it('holds back data from pause() until resume()', async () => {
    const controller = new CallerController()
    controller.pause()
    const ready = controller.ready().then(() => 'ready')
    expect(await Promise.race([ready, setImmediate('paused')])).toBe('paused')
    controller.resume()
    expect(await ready).toBe('ready')
  })

  it('ends a pause when it aborts, and cannot be paused again', async () => {
    const controller = new CallerController()
    expect(controller).toMatchObject({ aborted: false, reason: null, paused: false })
    controller.pause()
    const ready = controller.ready()
    controller.abort('enough')
    controller.pause()
    await expect(ready).rejects.toBe('enough')
    expect(controller).toMatchObject({ aborted: true, reason: 'enough', paused: false })
  })
})
