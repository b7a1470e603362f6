import { describe, expect, it } from 'vitest'
import { play } from './play.ts'
import { GUARANTEES } from './guarantees.ts'
import { scriptOf } from './script.ts'

describe.each([{}, { fallback: 'unpin' }] as const)('with the options %j', (options) => {
  it.each(GUARANTEES)('the checker detects a session that breaks the guarantee: %s', async (lacking) => {
    const missed: unknown[] = []
    for (let seed = 1; missed.length === 0 && seed < 20; seed++) {
      const { violations } = await play({ ...scriptOf(seed, 300), options }, lacking)
      missed.push(...violations.filter(({ rule }) => rule === lacking))
    }
    expect(missed).not.toEqual([])
  })

  it('the same seed produces the same log', async () => {
    const script = { ...scriptOf(1, 300), options }
    const { lines } = await play(script)
    expect((await play(script)).lines).toEqual(lines)
  })
})
