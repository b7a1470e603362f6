import { explore } from '@freshread/mock-server/explore'
import { expect, test } from 'vitest'
import { annotator, replicaSet, runReplicaSetController } from './replica-set.ts'

/** Leave `only` out to play them all: 64 schedules hold with the check, and this is the one that is found without it. */
const only = '1 stale pods, 4 other a user annotates it'

const play = (isConsistent: boolean): Promise<unknown> =>
  explore({
    setup: (server) => server.load(replicaSet),
    run: (context) => runReplicaSetController(context, isConsistent),
    always: async (server) => expect((await server.dump('pods')).length).toBeLessThanOrEqual(1),
    others: annotator,
    schedules: { faults: ['stale'], upTo: 4, only },
    // The fourth request is that of the first watch which ends at its timeout, after five minutes.
    patience: 330_000,
  })

test('the ReplicaSet controller makes a pod twice when it expects to see the first one no longer', async () => {
  await expect(play(false)).rejects.toThrow(/301.0 s +somebody else acts.*\n.*WATCH pods.*\n.* CREATE pods/)
})

test('it does not when it looks for what it wrote', async () => {
  await play(true)
})
