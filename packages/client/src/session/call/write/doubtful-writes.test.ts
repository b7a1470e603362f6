import { describe, expect, it } from 'vitest'
import { LIST } from '../../../../test/support/stubs/scripted-session.ts'
import { BAD_GATEWAY, outcomeOf, startSwitchable } from '../../../../test/support/stubs/switchable-server.ts'
import { type ObjectMeta, mayHaveBeenApplied } from '../../../index.ts'

describe.each(['KubeClient', 'axios'])('after an idempotent create of a %s has lost its response', (client) => {
  it.each<[string, ObjectMeta, ObjectMeta, boolean]>([
    ['the same name', { name: 'a' }, { name: 'a' }, true],
    ['another name', { name: 'a' }, { name: 'b' }, false],
    ['the same prefix', { generateName: 'a-' }, { generateName: 'a-' }, true],
    ['another prefix', { generateName: 'a-' }, { generateName: 'b-' }, false],
  ])('mayHaveBeenApplied follows the name, for a 422 with %s', async (_, lost, refused, expected) => {
    const { clock, server, http, configMaps } = startSwitchable()
    async function create(metadata: ObjectMeta) {
      const options = { idempotent: true }
      const call =
        client === 'axios'
          ? http.post(LIST, { metadata }, { freshRead: options })
          : configMaps.create({ metadata }, options)
      const outcome = outcomeOf(call)
      await clock.step(10_000)
      return outcome
    }
    server.next.push(BAD_GATEWAY)
    server.always = { status: 422 }
    expect(mayHaveBeenApplied(await create(lost))).toBe(true)

    expect(mayHaveBeenApplied(await create(refused))).toBe(expected)
  })
})
