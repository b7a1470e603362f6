import { expect, it, onTestFinished } from 'vitest'
import { OBJECT } from '../../test/support/stubs/scripted-session.ts'
import { THROTTLED, outcomeOf, startSwitchable } from '../../test/support/stubs/switchable-server.ts'
import { registerTerm } from '../registries/terms.ts'

it.each(['fetch', 'axios'])("a former leader's retry through %s is not sent after a pause", async (client) => {
  const { clock, pause, session, server, fetch, http } = startSwitchable()
  const term = new AbortController()
  // An election checks its deadline like this, because its timer is late after a pause.
  onTestFinished(registerTerm(() => session.options.clock.now() > 10_000 && term.abort()))
  const { signal } = term
  server.next.push(THROTTLED)
  const write = outcomeOf(
    client === 'fetch' ? fetch(OBJECT, { method: 'PUT', signal }) : http.put(OBJECT, {}, { signal }),
  )
  await new Promise(setImmediate)
  pause('freeze', 20_000)
  await clock.step(1000)
  expect((await write).name).toBe(client === 'fetch' ? 'AbortError' : 'CanceledError')
  expect(server.writes).toEqual(['PUT'])
})
