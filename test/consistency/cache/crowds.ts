// Scripts in which dozens of callers wait together, under a lag or a freeze that lasts minutes. Their sessions are small,
// so that they keep folding their facts. Other scripts have a few callers at a time, and faults of seconds.
import { type Arbitrary, array, boolean, constant, constantFrom, integer, oneof, record, tuple } from 'fast-check'
import { sample } from '../../support/sample.ts'
import { BATCH, NAMES, NAMESPACES } from './objects.ts'
import { type CacheScript, cacheScriptOf } from './script.ts'
import { type SequenceChoices, listBy, serviceOf, wait, writeBy } from './sequences.ts'
import type { CallerName, ReadStep, Step } from './step.ts'

const SERVERS = [0, 1]
/** This many steps of the seed's usual script precede each fault. */
const STEPS_PER_EPISODE = 50
/** Two views with a `namespaceSelector` that matches nothing at first, and one view of `default`. */
const IN_ONE_NAMESPACE = { multiNamespaceSelections: [3, 5], selections: [1], maxObjects: 10 }
/** Such a list waits two seconds, so its writes can be newer than a shared list that is in flight. */
const SHORT_TIMEOUT_MS = 10_000

const choices: Arbitrary<SequenceChoices> = record({
  target: record({ namespace: constantFrom(...NAMESPACES), name: constantFrom(...NAMES) }),
  selected: boolean(),
  replica: constantFrom(0, 1),
  server: constantFrom(0, 1),
  selection: integer({ min: 0, max: 5 }),
  lagMs: constant(0),
  namespaceLagMs: constant(0),
})

const member = record({
  user: constantFrom<CallerName | undefined>(undefined, undefined, 'alice', 'bob', 'visitor'),
  how: constantFrom('create', 'relabel', 'relabel', 'delete'),
  target: constantFrom(...BATCH),
  selected: boolean(),
  app: constantFrom('web', 'db', undefined),
  read: constantFrom<Partial<ReadStep>>({}, {}, {}, {}, { do: 'cached get' }, { interruption: 'abort' }),
})

const crowd = record({
  members: array(member, { minLength: 20, maxLength: 40, size: 'max' }),
  spacingMs: constantFrom(0, 0, 100, 400),
  /** Slow responses keep a shared list in flight while the next crowd writes. */
  slowResponses: constantFrom(0, 9),
  /** The next crowd starts during the lists of this one, after the 25 seconds, or after two minutes. */
  pauseMs: constantFrom(5500, 5500, 40_000, 130_000),
})

/** In each crowd, callers write and then read the same view, each with its own selector. */
const crowds: Arbitrary<Step[]> = record({
  shared: choices,
  groups: array(crowd, { minLength: 2, maxLength: 3 }),
  inNamespace: boolean(),
  limit: constantFrom({}, { timeoutMs: SHORT_TIMEOUT_MS }),
}).map(({ shared, groups, inNamespace, limit }) =>
  groups.flatMap(({ members, spacingMs, slowResponses, pauseMs }, group): Step[] => [
    ...members.flatMap(({ user, how, target, selected, app, read }, index): Step[] => {
      const caller = user ?? serviceOf(shared.replica)
      const list = { ...listBy(caller, shared), filter: { inNamespace, app }, absentLabel: `x-${group}-${index}` }
      return [
        writeBy(caller, how, { ...shared, target, selected }),
        wait(1),
        { ...list, ...limit, ...read },
        wait(spacingMs),
      ]
    }),
    wait(1500),
    ...Array.from({ length: slowResponses }, (): Step => ({ do: 'next request', delivery: { responseDelayMs: 4000 } })),
    wait(pauseMs - 1500),
  ]),
)

/**
 * A read finds that a namespace does not match, and another client then labels it. The session's create in it bounds
 * its earlier conflicts, and may fill the session, which then folds them.
 */
function createAfterConflicts(count: number, chosen: SequenceChoices): Step[] {
  const target = { namespace: NAMESPACES[0]!, name: chosen.target.name }
  const inFirstView = { ...chosen, target, replica: 0, selection: 0, selected: true }
  const get: Step = { ...listBy('service 0', inFirstView), do: 'cached get' }
  const others = BATCH.filter(({ namespace }) => namespace === target.namespace).slice(0, count)
  return [
    ...others.map((other) => writeBy('outsider', 'create', { ...chosen, target: other })),
    wait(100),
    ...SERVERS.map((server): Step => ({ do: 'freeze', server })),
    ...others.map((other) => ({
      ...writeBy('service 0', 'conflict', { ...chosen, target: other }),
      mustSucceed: false,
    })),
    wait(100),
    { ...get, target: BATCH[0]! },
    wait(4000),
    writeBy('outsider', 'relabel', { ...inFirstView, target: { namespace: '', name: target.namespace } }),
    wait(10),
    writeBy('service 0', 'create', inFirstView),
    wait(10),
    get,
    wait(4000),
    ...recovery,
  ]
}

const fault: Arbitrary<Step[]> = oneof(
  constant(SERVERS.map((server): Step => ({ do: 'freeze', server }))),
  constantFrom(...SERVERS).map((server): Step[] => [{ do: 'freeze', server }]),
  constantFrom(8000, 30_000).map((ms) => SERVERS.map((server): Step => ({ do: 'lag', server, ms }))),
)

const recovery = SERVERS.flatMap((server): Step[] => [
  { do: 'thaw', server },
  { do: 'lag', server, ms: 0 },
])

/**
 * Takes the seed's usual script, and replaces its faults with long ones, under which crowds wait.
 *
 * A summary of folded facts can hide a create only while it is about one namespace. Every fourth script therefore has
 * views of one namespace, and starts with such a create.
 */
export function crowdScriptOf(seed: number, length: number): CacheScript {
  const script = cacheScriptOf(seed, length)
  const usual = script.steps.filter((step) => !('server' in step))
  const count = Math.ceil(usual.length / STEPS_PER_EPISODE)
  const plan = record({
    episodes: array(tuple(fault, crowds), { minLength: count, maxLength: count }),
    maxObjects: constantFrom(8, 16, 1000),
    opening: tuple(integer({ min: 5, max: 9 }), choices).map((each) => createAfterConflicts(...each)),
  })
  const { episodes, maxObjects, opening } = sample(plan, { seed, numRuns: 1, unbiased: true })[0]!
  const steps = episodes.flatMap((episode, index) => [
    ...usual.slice(index * STEPS_PER_EPISODE, (index + 1) * STEPS_PER_EPISODE),
    ...episode.flat(),
    ...recovery,
    wait(30_000),
  ])
  const crowded = { ...script, profile: 'faults', options: {}, hasCrowds: true, maxObjects, steps } as const
  return seed % 4 === 3 ? { ...crowded, ...IN_ONE_NAMESPACE, steps: [...opening, ...steps] } : crowded
}
