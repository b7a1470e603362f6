import { expect, it } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
import { explore } from './explore.ts'

const EVENTS = '/api/v1/namespaces/default/events'

/** Replays a schedule on two reads. The first has the `freshread` query parameter, and the second must succeed. */
function replay(only: string, marker: string): Promise<unknown> {
  return explore({
    run: async ({ fetch }) => {
      await fetch(`${EVENTS}?freshread=${marker}`)
      expect((await fetch(EVENTS)).status).toBe(200)
    },
    schedules: { only },
  })
}

it('a replay warns if a fault applies to a read that the client marks as optional', async () => {
  expectWarning(`'1 unavailable' lands on GET ${EVENTS}`)
  await expect(replay('1 unavailable', 'optional')).resolves.toMatchObject({ requests: 2 })
})

it('a replay includes reads marked as optional when it numbers requests', async () => {
  await expect(replay('2 unavailable', 'optional')).rejects.toThrow("'2 unavailable'")
})

it("a replay skips a watch's probe when it numbers requests, because 0.2.0 sent no probes", async () => {
  await expect(replay('1 unavailable', 'probe')).rejects.toThrow("'1 unavailable'")
})
