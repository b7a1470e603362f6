import { explore } from '@freshread/mock-server/explore'
import { expect, test } from 'vitest'
import { annotator, replicaSet, runReplicaSetController } from './replica-set.ts'

/** The schedule that fails without the consistency check. Omit `only` to run all 64, which pass with the check. */
const only = '1 stale pods, 4 other a user annotates it'

const exploreController = (isConsistent: boolean): Promise<unknown> =>
  explore({
    setup: (server) => server.load(replicaSet),
    run: (context) => runReplicaSetController(context, isConsistent),
    always: async (server) => expect((await server.dump('pods')).length).toBeLessThanOrEqual(1),
    others: annotator,
    schedules: { faults: ['stale'], upTo: 4, only },
    // The fourth request reopens the first watch that times out, after five minutes.
    patience: 330_000,
  })

test('the ReplicaSet controller creates a duplicate pod when its expectations expire while its cache is stale', async () => {
  await expect(exploreController(false)).rejects.toThrow(
    /301.0 s +somebody else acts.*\n.*WATCH pods.*\n.* CREATE pods/,
  )
})

test('the ReplicaSet controller creates no duplicate when it waits for its cache to include its last write', async () => {
  await exploreController(true)
})
