import type { SessionOptions } from '@freshread/client'
import { type Arbitrary, array, constant, constantFrom, integer, oneof, record, tuple, uniqueArray } from 'fast-check'
import { type ServerVersion, serverVersions } from '../../../packages/client/test/support/clusters/server-versions.ts'
import { sample } from '../../support/sample.ts'
import { FORGERIES, PLAIN_WRITES, type ReadStep, type Step, UNCONFIRMED_WRITES } from './step.ts'
import {
  type Sequence,
  deletionBeforeLoad,
  moveBetweenViews,
  overtakenEvent,
  repeatedToken,
  shortLivedObject,
} from './sequences.ts'
import { ALL_NAMESPACES, NAMES, NAMESPACES, SELECTIONS, type Target, MULTI_NAMESPACE_SELECTIONS } from './objects.ts'
import {
  largeToken,
  listsAfterLiveList,
  namespaceBetweenViews,
  objectInNewNamespace,
  pinAfterFutureVersion,
  readsAfterOwnLabel,
} from './multi-namespace-sequences.ts'

/**
 * A profile sets what may happen in a run, and therefore which rules can be checked:
 *
 * - `calm`: short lag, late responses, and successful writes. Reads must send no request.
 * - `forged`: like `calm`, plus reads with forged tokens. Only those reads may send requests.
 * - `doubts`: the watches work, but there are conflicts, aborts, live reads and writes without a version.
 * - `faults`: adds long lag, frozen and restarted servers, and lost responses. Only the guarantees apply.
 */
export const PROFILES = ['calm', 'forged', 'doubts', 'faults'] as const
export type Profile = (typeof PROFILES)[number]

/** The maximum lag of a server's watch cache in every profile except `faults`. */
export const SHORT_LAG_MS = 150
/** Longer than `waitMs`, but too short for the cache to replace the watch. */
const LONG_LAG_MS = 3000

export interface CacheScript extends ServerVersion {
  readonly seed: number
  readonly profile: Profile
  /** Deleting a pod returns the object, and deleting a ConfigMap returns a Status. */
  readonly resource: 'pods' | 'configmaps'
  readonly maxObjects: number
  /** The options of every session. */
  readonly options: SessionOptions
  /** The indexes in `SELECTIONS` of the views that each replica has. */
  readonly selections: readonly number[]
  /** The indexes in `MULTI_NAMESPACE_SELECTIONS` of each replica's multi-namespace views. They precede the other views. */
  readonly multiNamespaceSelections: readonly number[]
  /** The maximum lag of the watch cache for Namespaces. */
  readonly namespaceLagMs: number
  /** Both servers have this lag throughout, and no other fault. Every read must then succeed. */
  readonly steadyLagMs?: number
  /** Crowds of callers wait under long faults. */
  readonly hasCrowds?: boolean
  readonly steps: readonly Step[]
}

/** A third of the scripts have one of these. With both values of `fallback`, a view waits only briefly for a late event. */
const OTHER_OPTIONS: readonly SessionOptions[] = [
  { fallback: 'unpin' },
  { fallback: 'unpin', plainReads: 'after-write', waitForServerMs: 0 },
  { fallback: 'error' },
  { plainReads: 'after-write' },
]

const zeroOrOne = constantFrom(0, 1)
const target = record({ namespace: constantFrom(NAMESPACES[0]!, ...NAMESPACES), name: constantFrom(...NAMES) })
const READERS = ['service 0', 'service 1', 'alice', 'alice', 'bob'] as const
const interruption = constantFrom('timeout', 'abort')

const writeFields = {
  do: constant('write' as const),
  how: constantFrom('relabel', 'delete', ...PLAIN_WRITES),
  caller: constantFrom(...READERS, 'service 1', 'outsider', 'outsider'),
  replica: zeroOrOne,
  target,
  selected: constantFrom(true, false),
  mustSucceed: constant(true),
}
const plainWrite: Arbitrary<Step> = record(writeFields)
const unconfirmedWrite: Arbitrary<Step> = oneof(
  record({ ...writeFields, mustSucceed: constant(false) }),
  record({ ...writeFields, how: constantFrom(...UNCONFIRMED_WRITES), mustSucceed: constant(false) }),
  record({ ...writeFields, interruption }),
)

const readFields = {
  do: constantFrom('cached get', 'cached get', 'cached list', 'cached list', 'wait for session'),
  caller: constantFrom(...READERS),
  replica: zeroOrOne,
  target,
  selection: integer({ min: 0, max: 5 }),
  copies: constantFrom(1, 1, 1, 1, 3),
}
/**
 * Generates a read that should need no request: each service reads its own cache, and each user always reads the same
 * view. A session that switched views could know of versions that the new view's watch never delivers.
 */
const plainRead: Arbitrary<ReadStep> = record(readFields).map((step) =>
  step.caller.startsWith('service')
    ? { ...step, replica: Number(step.caller.at(-1)) }
    : { ...step, selection: step.caller === 'alice' ? 0 : 1 },
)
const unconfirmedRead: Arbitrary<Step> = oneof(
  record(readFields),
  record({ ...readFields, interruption }),
  record({ ...readFields, do: constantFrom('live get', 'live get', 'live list'), copies: constant(1) }),
)
const forgedRead: Arbitrary<Step> = record({
  ...readFields,
  do: constantFrom('cached get', 'cached list'),
  caller: constant('outsider'),
  forgery: constantFrom(...FORGERIES),
})

const delay: Arbitrary<Step> = oneof(
  record({ do: constant('lag'), server: zeroOrOne, ms: constantFrom(0, 30, SHORT_LAG_MS) }),
  record({
    do: constant('next request'),
    delivery: record({ requestDelayMs: constantFrom(0, 40), responseDelayMs: constantFrom(10, 90) }),
  }),
)

const fault: Arbitrary<Step> = oneof(
  record({ do: constant('lag'), server: zeroOrOne, ms: constantFrom(400, 1500, 2000) }),
  record({ do: constant('wait'), ms: constantFrom(1000, 4000) }),
  record({ do: constantFrom('freeze', 'thaw', 'thaw', 'restart', 'dropWatches', 'compact'), server: zeroOrOne }),
  record({
    do: constant('next request'),
    delivery: record({
      responseDelayMs: constantFrom(0, 1500),
      fault: constantFrom('lost', 'cut', 'refused', 'throttled', 'crashed after it', undefined),
    }),
  }),
)

function sequence(sequences: Sequence[], targets: Arbitrary<Target> = target, namespaceLagMs = 0): Arbitrary<Step[]> {
  const { selected } = writeFields
  const { selection } = readFields
  const choices = record({
    target: targets,
    selected,
    selection,
    replica: zeroOrOne,
    server: zeroOrOne,
    lagMs: constant(SHORT_LAG_MS),
  })
  return tuple(constantFrom(...sequences), choices).map(([stepsOf, chosen]) => stepsOf({ ...chosen, namespaceLagMs }))
}

function steps(profile: Profile): Arbitrary<Step | Step[]> {
  const weights = {
    calm: { doubts: 0, forgeries: 0, faults: 0 },
    forged: { doubts: 0, forgeries: 4, faults: 0 },
    doubts: { doubts: 5, forgeries: 0, faults: 0 },
    faults: { doubts: 15, forgeries: 1, faults: 10 },
  }[profile]
  return oneof(
    { weight: 30 - weights.doubts, arbitrary: plainWrite },
    { weight: 35 - weights.doubts, arbitrary: plainRead },
    { weight: weights.doubts, arbitrary: unconfirmedWrite },
    { weight: weights.doubts, arbitrary: unconfirmedRead },
    { weight: weights.doubts && 2, arbitrary: sequence([repeatedToken]) },
    { weight: weights.forgeries, arbitrary: forgedRead },
    { weight: 16, arbitrary: record({ do: constant('wait'), ms: constantFrom(10, 10, 40, 200) }) },
    { weight: 10, arbitrary: delay },
    { weight: 4, arbitrary: sequence([deletionBeforeLoad, moveBetweenViews, overtakenEvent]) },
    { weight: weights.faults, arbitrary: fault },
    { weight: weights.faults && 1, arbitrary: record({ do: constant('import token'), replica: zeroOrOne }) },
  )
}

/** Extends {@link steps} with writes to Namespaces, objects in more namespaces, filtered lists and large tokens. */
function multiNamespaceSteps(profile: Profile, namespaceLagMs: number): Arbitrary<Step | Step[]> {
  const namespace = constantFrom(...NAMESPACES, ...NAMESPACES, ...ALL_NAMESPACES)
  const anyTarget = record({ namespace, name: constantFrom(...NAMES) })
  const namespaceTarget = record({ namespace: constant(''), name: namespace })
  const filter = record({ inNamespace: constantFrom(true, false), app: constantFrom('web', 'db', undefined) })
  const read = tuple(plainRead, anyTarget, filter).map(([step, target, filter]) => ({ ...step, target, filter }))
  const lag = record({ do: constant('lag namespaces'), server: zeroOrOne, ms: constantFrom(0, namespaceLagMs) })
  const sequences = [objectInNewNamespace, readsAfterOwnLabel, namespaceBetweenViews, moveBetweenViews, largeToken]
  const sequencesOfProfile = {
    calm: [],
    forged: [pinAfterFutureVersion],
    doubts: [listsAfterLiveList, listsAfterLiveList],
    faults: [],
  }[profile]
  return oneof(
    { weight: 60, arbitrary: steps(profile) },
    { weight: 6, arbitrary: record({ ...writeFields, target: anyTarget }) },
    { weight: 6, arbitrary: record({ ...writeFields, how: constant('relabel'), target: namespaceTarget }) },
    { weight: 16, arbitrary: read },
    { weight: 2, arbitrary: lag },
    { weight: 10, arbitrary: sequence([...sequences, ...sequencesOfProfile], anyTarget, namespaceLagMs) },
  )
}

/**
 * Generates the script for a seed. Consecutive seeds cycle through the profiles and the server versions. With seeds 4
 * to 7, 12 to 15 and so on, two of the three views cover several namespaces.
 */
export function cacheScriptOf(seed: number, length: number): CacheScript {
  const profile = PROFILES[seed % PROFILES.length]!
  const isMultiNamespace = Math.floor(seed / PROFILES.length) % 2 === 1
  const namespaceLagMs = isMultiNamespace && ['doubts', 'faults'].includes(profile) ? LONG_LAG_MS : SHORT_LAG_MS
  const indexesIn = (all: readonly unknown[], minLength: number, maxLength: number): Arbitrary<number[]> =>
    uniqueArray(integer({ min: 0, max: all.length - 1 }), { minLength, maxLength })
  const step = isMultiNamespace ? multiNamespaceSteps(profile, namespaceLagMs) : steps(profile)
  const scripts = record({
    resource: constantFrom('pods', 'configmaps'),
    maxObjects: profile === 'faults' ? constantFrom(3, 1000) : constant(1000),
    selections: indexesIn(SELECTIONS, 1, isMultiNamespace ? 1 : 3),
    steps: array(step, { minLength: length, maxLength: length, size: 'max' }),
    ending: profile === 'faults' ? sequence([shortLivedObject]) : constant([]),
    multiNamespaceSelections: isMultiNamespace ? indexesIn(MULTI_NAMESPACE_SELECTIONS, 2, 2) : constant([]),
    options: oneof({ weight: 2, arbitrary: constant({}) }, constantFrom(...OTHER_OPTIONS)),
  })
  const { ending, ...drawn } = sample(scripts, { seed, numRuns: 1, unbiased: true })[0]!
  const script = { ...drawn, steps: [...drawn.steps.flat().slice(0, length), ...ending] }
  // The offset pairs every server version with every profile, even if the two counts have a common divisor.
  const offset = Math.floor(seed / (serverVersions.length * PROFILES.length))
  return { seed, profile, namespaceLagMs, ...script, ...serverVersions[(seed + offset) % serverVersions.length]! }
}
