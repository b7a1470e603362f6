import * as undici from 'undici'
import { describe, expect, it } from 'vitest'
import { dispatcherStorage, globalDispatcher, plainAgentOptions } from './internals.ts'

describe('undici', () => {
  const { Agent, MockAgent, Pool, Request } = undici

  it("keeps an Agent's options and factory where they are read", () => {
    const connect = { ca: 'certificate' }
    const factory = (origin: string | URL): undici.Dispatcher => new Pool(origin)
    expect(plainAgentOptions(new Agent({ connect }))).toMatchObject({
      connect,
      factory: undefined,
    })
    expect(plainAgentOptions(new Agent({ factory }))).toMatchObject({ factory })
  })

  it('has no plain options for a composed, mocked or subclassed Agent', () => {
    const composed = new Agent().compose((dispatch) => (options, handler) => dispatch(options, handler))
    for (const agent of [composed, new MockAgent(), new (class Custom extends Agent {})()]) {
      expect(plainAgentOptions(agent)).toBeUndefined()
    }
  })

  it("keeps a Request's dispatcher where it is read", () => {
    const request = new Request('http://localhost') as unknown as globalThis.Request
    expect(dispatcherStorage(request)).toBe('private')
  })
})

it('finds the global dispatcher of undici 8', () => {
  expect(globalDispatcher()).toBe(undici.getGlobalDispatcher())
})
