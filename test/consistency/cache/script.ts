import { type Arbitrary, array, constant, constantFrom, integer, oneof, record, sample } from 'fast-check'
import { type ServerVersion, serverVersions } from '../../../packages/client/test/server-versions.ts'
import type { Way } from '../sessions/network.ts'
import { NAMES, NAMESPACES, SELECTIONS, type Target } from './objects.ts'

const WRITES = [
  'create',
  'create with finalizer',
  'relabel',
  'set phase',
  'patch nothing',
  'remove finalizers',
  'conflict',
  'dry-run conflict',
  'delete',
  'evict',
  'delete collection',
] as const

export interface WriteStep {
  readonly do: 'write'
  readonly how: (typeof WRITES)[number]
  readonly actor: number
  readonly target: Target
  /** Whether a new label or phase is the one that the selections match. */
  readonly selected: boolean
}

export interface ReadStep {
  readonly do: 'cached get' | 'cached list' | 'live get' | 'live list' | 'wait for session'
  readonly actor: number
  readonly target: Target
  readonly selection: number
  /** A cached read may use the other actor's cache, passing its own session or one made from its token. */
  readonly through: 'own cache' | 'session' | 'token'
}

export type Step =
  | WriteStep
  | ReadStep
  | { readonly do: 'import token'; readonly actor: number }
  | { readonly do: 'wait'; readonly ms: number }
  | { readonly do: 'next request'; readonly way: Way }
  | { readonly do: 'lag'; readonly replica: number; readonly ms: number }
  | { readonly do: 'freeze' | 'thaw' | 'restart' | 'dropWatches' | 'compact'; readonly replica: number }

export interface CacheScript extends ServerVersion {
  /** Only short lag and late responses occur, so no collection may be loaded twice. */
  readonly isHealthy: boolean
  /** Deleting a pod returns the object, and deleting a ConfigMap returns a Status. */
  readonly resource: 'pods' | 'configmaps'
  readonly maxObjects: number
  /** The indexes in `SELECTIONS` that this history uses. */
  readonly selections: readonly number[]
  readonly steps: readonly Step[]
}

const actor = constantFrom(0, 0, 1)
const replica = constantFrom(0, 1)
const target = record({ namespace: constantFrom(NAMESPACES[0]!, ...NAMESPACES), name: constantFrom(...NAMES) })

const write: Arbitrary<Step> = record({
  do: constant('write'),
  how: constantFrom('create', 'create', 'create', 'relabel', 'delete', ...WRITES),
  // The third actor only writes.
  actor: constantFrom(0, 0, 1, 2, 2),
  target,
  selected: constantFrom(true, false),
})

const read: Arbitrary<Step> = record({
  do: oneof(
    { weight: 6, arbitrary: constantFrom('cached get', 'cached list', 'wait for session') },
    { weight: 1, arbitrary: constantFrom('live get', 'live get', 'live list') },
  ),
  actor,
  target,
  selection: constantFrom(0, 1),
  through: constantFrom('own cache', 'own cache', 'own cache', 'own cache', 'session', 'token'),
})

const delay: Arbitrary<Step> = oneof(
  record({ do: constant('lag'), replica, ms: constantFrom(0, 30, 150) }),
  record({ do: constant('next request'), way: record({ thereMs: constantFrom(0, 40), backMs: constantFrom(10, 90) }) }),
)

const fault: Arbitrary<Step> = oneof(
  record({ do: constant('lag'), replica, ms: constantFrom(400, 2000) }),
  record({ do: constant('wait'), ms: constantFrom(1000, 4000) }),
  record({ do: constantFrom('freeze', 'thaw', 'thaw', 'restart', 'dropWatches', 'compact'), replica }),
  record({
    do: constant('next request'),
    way: record({
      backMs: constantFrom(0, 1500),
      trouble: constantFrom('lost', 'cut', 'refused', 'throttled', 'crashed after it', undefined),
    }),
  }),
)

function steps(isHealthy: boolean): Arbitrary<Step> {
  return oneof(
    { weight: 40, arbitrary: write },
    { weight: 35, arbitrary: read },
    { weight: 1, arbitrary: record({ do: constant('import token'), actor }) },
    { weight: 14, arbitrary: record({ do: constant('wait'), ms: constantFrom(10, 10, 40, 200) }) },
    { weight: 10, arbitrary: delay },
    { weight: isHealthy ? 0 : 10, arbitrary: fault },
  )
}

/** The history of a seed. Consecutive seeds cycle through the server versions. */
export function cacheScriptOf(seed: number, length: number): CacheScript {
  const scripts = constantFrom(true, false).chain((isHealthy) =>
    record({
      isHealthy: constant(isHealthy),
      resource: constantFrom('pods', 'configmaps'),
      maxObjects: constantFrom(3, 1000, 1000),
      selections: array(integer({ min: 0, max: SELECTIONS.length - 1 }), { minLength: 1, maxLength: 2 }),
      steps: array(steps(isHealthy), { minLength: length, maxLength: length, size: 'max' }),
    }),
  )
  const [script] = sample(scripts, { seed, numRuns: 1, unbiased: true })
  return { ...script!, ...serverVersions.at(seed % serverVersions.length)! }
}
