import { Agent } from 'node:https'
import { expect, it } from 'vitest'
import { agentOptions } from './agent-options.ts'

it('describes a plain agent by its options, so that equal clients share reads', () => {
  expect(agentOptions(new Agent({ cert: 'alice' }))).toMatchObject({ cert: 'alice' })
})

it.each([
  ['a subclass', new (class ProxyAgent extends Agent {})()],
  ['its own addRequest', Object.assign(new Agent(), { addRequest() {} })],
  ['its own createConnection', Object.assign(new Agent(), { createConnection() {} })],
])('does not describe an agent with %s, which may add credentials', (_, agent) => {
  expect(agentOptions(agent)).toBeUndefined()
})
