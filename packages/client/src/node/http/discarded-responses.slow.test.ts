import { Agent } from 'node:http'
import { Readable } from 'node:stream'
import { create } from 'axios'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { attachFreshRead } from '../../adapters/axios/axios.ts'
import type { Clock } from '../../lib/clock.ts'
import { KubeClient } from '../../api/kube-client.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { listen } from '../../../test/support/http-front.ts'

// One socket for all: an answer that is thrown away and kept would end everything that follows.

const PODS = '/api/v1/namespaces/default/pods'
/** Waits are over at once: sockets do not know our clock. */
const clock: Clock = { now: () => 0, setTimeout: (callback) => setImmediate(callback), clearTimeout: () => {} }

let front: Awaited<ReturnType<typeof listen>>
let agent: Agent
let answers: (() => Response)[]
beforeEach(async () => {
  answers = []
  agent = new Agent({ keepAlive: true, maxSockets: 1 })
  front = await listen(async () => answers.shift()!())
})
afterEach(async () => {
  agent.destroy()
  await front.close()
})

const slowDown = (): Response =>
  new Response('Too many requests, please try again later.'.repeat(5000), {
    status: 429,
    headers: { 'content-type': 'text/plain', 'retry-after': '1' },
  })
const event = (): Response => new Response('{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"7"}}}\n')

describe('an answer that nobody gets lets go of its connection', () => {
  it('in a watch of a KubeClient with axios', async () => {
    answers.push(slowDown, slowDown, event, event)
    const axios = create({ baseURL: front.url, adapter: 'http', httpAgent: agent })
    const pods = new KubeClient({ axios, session: new FreshReadSession({ clock }), timeoutMs: Infinity }).resource(
      'v1',
      'pods',
    )
    for (let i = 0; i < 2; i++) {
      const types: string[] = []
      for await (const { type } of pods.watch()) types.push(type)
      expect(types).toEqual(['BOOKMARK'])
    }
  })

  it.each(['stream', 'arraybuffer', 'text'] as const)('with axios, as %s', async (responseType) => {
    answers.push(slowDown, slowDown, event)
    const axios = create({ baseURL: front.url, adapter: 'http', httpAgent: agent, responseType })
    attachFreshRead(axios, new FreshReadSession({ clock, timeoutMs: Infinity }))
    const { status, data } = await axios.get<unknown>(PODS)
    expect(status).toBe(200)
    if (data instanceof Readable) data.destroy()
  })
})

describe('a refusal that comes as a stream', () => {
  const status = { kind: 'Status', message: 'Timeout: Too large resource version: 7, current: 5', code: 504 }

  it('is understood, and handed on whole', async () => {
    const refuse = (): Response => Response.json(status, { status: 504, headers: { 'retry-after': '1' } })
    answers.push(refuse, refuse)
    const axios = create({ baseURL: front.url, adapter: 'http', httpAgent: agent, validateStatus: () => true })
    attachFreshRead(axios, new FreshReadSession({ clock, fallback: 'unpin', timeoutMs: Infinity }))
    const response = await axios.get<Readable>(`${PODS}/a?resourceVersion=7`, { responseType: 'stream' })
    expect(answers).toHaveLength(0)
    expect(JSON.parse(Buffer.concat(await response.data.toArray()).toString())).toEqual(status)
  })
})
