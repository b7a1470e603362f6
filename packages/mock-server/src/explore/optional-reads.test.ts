import { expect, it } from 'vitest'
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

it.each(['optional', 'probe'])('a replay does not number a read with freshread=%s', async (marker) => {
  await expect(replay('1 unavailable', marker)).rejects.toThrow("'1 unavailable'")
})
