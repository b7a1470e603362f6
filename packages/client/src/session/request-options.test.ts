import { FakeClock } from '@freshread/core/testing'
import axios from 'axios'
import { describe, expect, it, vi } from 'vitest'
import { BASE, LIST, OBJECT, after, setup, write } from '../../test/support/stubs/scripted-session.ts'
import { configMap, scriptedFetch } from '../../test/support/stubs/scripted.ts'
import { attachFreshRead } from '../adapters/axios/axios.ts'
import { wrapFetch } from '../adapters/fetch/fetch.ts'
import { KubeClient } from '../api/kube-client.ts'
import { RetryBudget } from './retry/budget.ts'
import { FreshReadSession } from './fresh-read-session.ts'

const PINS = { [BASE]: { configmaps: '7' } }
const CREATED = { metadata: { name: 'a', namespace: 'default', resourceVersion: '7' } }
const created = async (): Promise<Response> => Response.json(CREATED, { status: 201 })

/** No option selects another behaviour, or switches a guarantee off. */
const UNKNOWN: object[] = [
  { resilient: true },
  { orderWrites: false },
  { rv0: 'leave' },
  { unpinned: 'any' },
  { waitForVersion: true },
  { pinTimeoutMs: 250 },
  { deadlineMs: 1000 },
  { maxOwnObjects: 5 },
]

type Create = (session: FreshReadSession, server: typeof created, options: object) => Promise<unknown>

const entryPoints: Record<string, Create> = {
  fetch: (session, server, freshRead) => wrapFetch(server, session)(LIST, { ...write, freshRead }),
  axios(session, server, freshRead) {
    const instance = axios.create({
      adapter: async (config) => ({
        status: 201,
        statusText: '',
        headers: {},
        config,
        data: await (await server()).text(),
      }),
    })
    attachFreshRead(instance, session)
    return instance.post(LIST, {}, { freshRead } as object)
  },
  KubeClient: (session, fetch, options) =>
    new KubeClient({ baseURL: BASE, session, fetch })
      .resource('v1', 'configmaps', { namespace: 'default' })
      .create({ metadata: { name: 'a' } }, options),
}

describe.each(Object.entries(entryPoints))('the options of a write through %s', (_, create) => {
  it.each([
    { retryBudget: false },
    { retryBudget: { capacity: 1 } },
    { retryBudget: new RetryBudget() },
    { pin: false, consistent: true, background: true, share: false, fallback: 'error', maxWaitMs: 0 },
    { plainReads: 'keep', pinWindowMs: 1, clock: new FakeClock(), random: () => 0 },
  ])('accepts %j and records the write', async (options) => {
    const session = new FreshReadSession()
    await create(session, created, options)
    expect(session.exportPins().servers).toEqual(PINS)
  })

  it.each([{ retryBudget: { capacity: -1 } }, { retryBudget: true }, { maxWaitMs: -1 }, { servers: 1 }, { pim: 1 }])(
    'refuses %j before sending',
    async (options) => {
      const server = vi.fn(created)
      await expect(create(new FreshReadSession(), server, options)).rejects.toThrow(/option "/)
      expect(server).not.toHaveBeenCalled()
    },
  )

  it.each([{ servers: [] }, { cluster: () => 'other' }, { maxObjects: 0 }, { warn() {} }, ...UNKNOWN])(
    'refuses %o as unknown before sending',
    async (options) => {
      const server = vi.fn(created)
      const message = `unknown option "${Object.keys(options)[0]}"`
      await expect(create(new FreshReadSession(), server, options)).rejects.toThrow(message)
      expect(server).not.toHaveBeenCalled()
    },
  )
})

it.each(UNKNOWN)('a session refuses %o as unknown', (options) => {
  expect(() => new FreshReadSession(options)).toThrow(`unknown option "${Object.keys(options)[0]}"`)
})

it("replaces the session's retry budget for one request", async () => {
  const { fetch, clock, times } = setup([{ status: 503 }], { retryBudget: { capacity: 0 }, waitForServerMs: 0 })
  await after(clock, 10_000, fetch(OBJECT, { freshRead: { retryBudget: false } as object }))
  expect(times()).toHaveLength(4)
})

it('does not retry with maxWaitMs: 0, even with a long timeoutMs', async () => {
  const clock = new FakeClock()
  const { fetch, sent } = scriptedFetch(clock, [{ status: 503 }, configMap('a', '7')])
  const kube = new KubeClient({ baseURL: BASE, session: new FreshReadSession({ clock }), fetch })
  const read = kube.resource('v1', 'configmaps', { namespace: 'default' }).get('a', { timeoutMs: 9000, maxWaitMs: 0 })
  await expect(after(clock, 1000, read)).rejects.toMatchObject({ code: 503 })
  expect(sent).toHaveLength(1)
})

describe('a write is recorded although this throws after its response', () => {
  const failure = new Error('broken')
  const fail = (): never => {
    throw failure
  }

  class Emitting extends FreshReadSession {
    override emit(...[event]: unknown[]): boolean {
      return event === 'response' && fail()
    }
  }

  it.each([
    ['the budget', () => new FreshReadSession({ retryBudget: Object.assign(new RetryBudget(), { refill: fail }) })],
    ['an override of emit', () => new Emitting()],
  ])('%s', async (_, createSession) => {
    const session = createSession()
    await expect(wrapFetch(created, session)(LIST, write)).rejects.toBe(failure)
    expect(session.exportPins().servers).toEqual(PINS)
  })

  it.each([
    ['random', async () => ({ response: new Response('', { status: 503 }) })],
    ["the adapter's isBroken", () => Promise.reject(new Error('reset'))],
  ])('%s, if the result is uncertain', async (_, send) => {
    const session = new FreshReadSession({ random: fail })
    const exchange = {
      method: 'PUT',
      url: OBJECT,
      replayable: true,
      send,
      read: async () => '',
      isBroken: fail,
      observeBody: fail,
    }
    await expect(session.request(exchange)).rejects.toBe(failure)
    expect(session.exportPins().servers).toEqual({ [BASE]: { configmaps: '!' } })
  })
})
