import type { SessionOptions } from '@freshread/client'
import { array, boolean, constantFrom, nat, oneof, record, type Arbitrary } from 'fast-check'
import { serverVersions } from '../../../packages/client/test/support/clusters/server-versions.ts'
import { sample } from '../../support/sample.ts'
import { gatedVersionOf } from '../stalls/gate.ts'
import { CLIENTS, type ClientName } from './clients.ts'
import { NETWORK_FAULTS, type Delivery } from './network.ts'
import { PIN_WINDOW_MS } from './guarantees.ts'

/** The resources under test. They differ in how they are deleted, and in the subresources that write to them. */
export const KINDS = {
  configmaps: { api: '/api/v1', apiVersion: 'v1', kind: 'ConfigMap', rest: {} },
  pods: {
    api: '/api/v1',
    apiVersion: 'v1',
    kind: 'Pod',
    rest: { spec: { containers: [{ name: 'c', image: 'i' }], terminationGracePeriodSeconds: 0 } },
  },
  deployments: {
    api: '/apis/apps/v1',
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    rest: {
      spec: {
        selector: { matchLabels: { app: 'a' } },
        template: { metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'c', image: 'i' }] } },
      },
    },
  },
} as const

export type Resource = keyof typeof KINDS

/** One object, whether or not it exists. */
export interface Target {
  readonly resource: Resource
  readonly namespace: string
  readonly name: string
}

/** A simulated user's HTTP library and session settings. */
export interface Actor {
  readonly client: ClientName
  /** The session's `plainReads` option, or `undefined` if the user has no session. */
  readonly plainReads: 'after-write' | 'pin' | 'keep' | undefined
}

/** The kinds of write. `hold` adds a finalizer, and `release` removes it. */
export const WRITES = [
  'create',
  'update',
  'overwrite',
  'patch',
  'patch nothing',
  'apply',
  'hold',
  'release',
  'delete',
  'delete all',
  'scale',
  'bind',
  'evict',
  'dry run',
] as const

/** One step of a script. `who` and `replica` are indexes, taken modulo the number of actors and replicas. */
export type Step =
  | {
      readonly do: 'get'
      readonly who: number
      readonly target: Target
      readonly version: '' | '0'
      readonly table: boolean
      readonly awaited: boolean
    }
  | {
      readonly do: 'list'
      readonly who: number
      readonly target: Target
      readonly everywhere: boolean
      readonly version: '' | '0'
      readonly selector: '' | 'label' | 'name'
      readonly limit: number
      readonly table: boolean
      readonly awaited: boolean
    }
  | {
      readonly do: 'watch'
      readonly who: number
      readonly target: Target
      readonly from: '' | '0' | 'known'
      readonly initial: boolean
    }
  | {
      readonly do: 'write'
      readonly who: number
      readonly target: Target
      readonly how: (typeof WRITES)[number]
      readonly awaited: boolean
    }
  | { readonly do: 'abort'; readonly who: number }
  | { readonly do: 'next request'; readonly delivery: Delivery }
  | { readonly do: 'restart' | 'drop watches'; readonly replica: number }
  | { readonly do: 'freeze' | 'thaw'; readonly replica: number; readonly resource: Resource }
  | { readonly do: 'lag'; readonly replica: number; readonly resource: Resource; readonly ms: number }
  | { readonly do: 'wait'; readonly ms: number }
  | { readonly do: 'compact' | 'back up' | 'restore' }

/** The complete input of a run. The same script always gives the same result. */
export interface Script {
  readonly replicas: number
  /** If true, a list that the watch cache cannot serve in time gets a 429, instead of falling back to storage. */
  readonly skipFallback: boolean
  /** The Kubernetes version that the servers emulate. Default: the server's default. */
  readonly emulatedVersion?: string | undefined
  /** The options of every session. */
  readonly options: Pick<SessionOptions, 'fallback' | 'waitForServerMs' | 'share'>
  /** The `maxObjects` option of every session. Default: the session's default. */
  readonly maxObjects?: number
  readonly actors: readonly Actor[]
  readonly steps: readonly Step[]
}

/** The writes that only one resource supports. */
const ONLY: Partial<Record<(typeof WRITES)[number], Resource>> = { scale: 'deployments', bind: 'pods', evict: 'pods' }

const who = nat(5)
const replica = nat(2)
const resource: Arbitrary<Resource> = oneof(
  { weight: 6, arbitrary: constantFrom('configmaps') },
  { weight: 2, arbitrary: constantFrom('pods') },
  { weight: 1, arbitrary: constantFrom('deployments') },
)
const target: Arbitrary<Target> = record({
  resource,
  namespace: constantFrom('default', 'default', 'kube-public'),
  name: constantFrom('a', 'b', 'c'),
})
const version = constantFrom('', '0', '0') as Arbitrary<'' | '0'>
const mostly = constantFrom(true, true, true, false)
const rarely = constantFrom(false, false, false, false, true)
const delayMs = constantFrom(undefined, undefined, 5, 300, 1500)
const one = <const T extends string>(text: T): Arbitrary<T> => constantFrom(text)

const steps: Arbitrary<Step> = oneof(
  { weight: 90, arbitrary: record({ do: one('get'), who, target, version, table: rarely, awaited: mostly }) },
  {
    weight: 45,
    arbitrary: record({
      do: one('list'),
      who,
      target,
      everywhere: rarely,
      version,
      selector: constantFrom('', '', '', 'label', 'name') as Arbitrary<'' | 'label' | 'name'>,
      limit: constantFrom(0, 0, 0, 1, 2),
      table: rarely,
      awaited: mostly,
    }),
  },
  {
    weight: 3,
    arbitrary: record({
      do: one('watch'),
      who,
      target,
      from: constantFrom('', '0', 'known') as Arbitrary<'' | '0' | 'known'>,
      initial: boolean(),
    }),
  },
  {
    weight: 45,
    arbitrary: record({
      do: one('write'),
      who,
      target,
      how: constantFrom('create', 'create', 'create', 'update', 'patch', 'delete', 'delete', ...WRITES),
      awaited: mostly,
    }).map((step) => ({ ...step, target: { ...step.target, resource: ONLY[step.how] ?? step.target.resource } })),
  },
  { weight: 2, arbitrary: record({ do: one('abort'), who }) },
  {
    weight: 8,
    arbitrary: record({
      do: one('next request'),
      delivery: record({
        replica: constantFrom(undefined, 0, 1, 2),
        requestDelayMs: delayMs,
        responseDelayMs: delayMs,
        fault: constantFrom(undefined, ...NETWORK_FAULTS),
      }),
    }),
  },
  { weight: 6, arbitrary: record({ do: constantFrom('freeze', 'thaw', 'thaw'), replica, resource }) },
  { weight: 4, arbitrary: record({ do: one('lag'), replica, resource, ms: constantFrom(0, 50, 400, 2000) }) },
  { weight: 6, arbitrary: record({ do: one('wait'), ms: constantFrom(10, 300, 1000, 5000) }) },
  { weight: 2, arbitrary: record({ do: constantFrom('restart', 'drop watches'), replica }) },
  { weight: 1, arbitrary: record({ do: constantFrom('compact', 'back up', 'back up', 'restore') }) },
) as Arbitrary<Step>

/** The index of the last actor, which has no session. Indexes wrap around, and 11 is the last of 2, 3 or 4 actors. */
const OUTSIDER = 11

/**
 * A session writes, another client makes a change that every watch cache misses, and the session reads without a
 * resourceVersion. Random steps rarely form this sequence.
 */
const missedChange: Arbitrary<Step[]> = record({
  who,
  target,
  changed: constantFrom('a', 'b', 'c'),
  waitMs: constantFrom(PIN_WINDOW_MS / 2, PIN_WINDOW_MS, PIN_WINDOW_MS * 2),
  laterWrite: constantFrom('dry run', 'patch nothing'),
}).map(({ who, target, changed, waitMs, laterWrite }): Step[] => {
  const onAllReplicas = (action: 'freeze' | 'thaw'): Step[] =>
    [0, 1, 2].map((replica) => ({ do: action, replica, resource: target.resource }))
  const read = { who, target, version: '', table: false, awaited: true } as const
  const list: Step = { ...read, do: 'list', everywhere: false, selector: '', limit: 0 }
  return [
    ...onAllReplicas('thaw'),
    list,
    { do: 'write', who, target, how: 'apply', awaited: true },
    { do: 'wait', ms: 500 },
    ...onAllReplicas('freeze'),
    { do: 'write', who: OUTSIDER, target: { ...target, name: changed }, how: 'apply', awaited: true },
    { do: 'wait', ms: waitMs },
    { do: 'write', who, target, how: laterWrite, awaited: true },
    { ...read, do: 'get' },
    list,
    ...onAllReplicas('thaw'),
  ]
})

const episodes: Arbitrary<Step[]> = oneof(
  { weight: 60, arbitrary: steps.map((step) => [step]) },
  { weight: 1, arbitrary: missedChange },
)

const session: Arbitrary<Actor> = record({
  client: constantFrom(...CLIENTS),
  plainReads: constantFrom('after-write', 'after-write', 'pin', 'keep'),
})

const script = (length: number): Arbitrary<Omit<Script, 'skipFallback'>> =>
  record({
    replicas: constantFrom(1, 2, 2, 3),
    actors: array(session, { minLength: 1, maxLength: 3 }).map((sessions) => [
      ...sessions,
      { client: 'fetch' as const, plainReads: undefined },
    ]),
    steps: array(episodes, { minLength: length, maxLength: length, size: 'max' }).map((all) =>
      all.flat().slice(0, length),
    ),
    options: record({
      fallback: constantFrom('wait', 'unpin', 'unpin', 'error'),
      waitForServerMs: constantFrom(60_000, 0),
      share: constantFrom(true, true, false),
    }),
  })

/** Two of five consecutive seeds choose options at random. The count is coprime to that of the server versions. */
const hasOptions = (seed: number): boolean => seed % 5 >= 3

/** Generates the script for a seed. Consecutive seeds cycle through the server versions. */
export function scriptOf(seed: number, length: number): Script {
  const drawn = {
    ...sample(script(length), { seed, numRuns: 1 })[0]!,
    ...serverVersions.at(seed % serverVersions.length)!,
  }
  if (hasOptions(seed)) return drawn
  const actors = drawn.actors.map((actor): Actor => ({ ...actor, plainReads: actor.plainReads && 'keep' }))
  return { ...drawn, actors, options: {} }
}

/** Gives the sessions so small a `maxObjects` that they keep forgetting objects and namespaces. */
export function withFewObjects(usual: Script, seed: number): Script {
  return { ...usual, maxObjects: sample(constantFrom(1, 2, 3, 5), { seed, numRuns: 1, unbiased: true })[0]! }
}

/** Like {@link scriptOf}, but the watch cache lags for longer than the server waits, so consistent lists get a 429. */
export function steadyLagScriptOf(seed: number, length: number): Script {
  const usual = scriptOf(seed, length)
  const lengthened = usual.steps.map((step) => (step.do === 'lag' ? { ...step, ms: 4000 + 2 * step.ms } : step))
  return { ...usual, ...gatedVersionOf(seed), steps: lengthened }
}
