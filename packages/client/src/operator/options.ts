import type { KubeClient } from '../api/kube-client.ts'
import type { KubeCache } from '../cache/views/kube-cache.ts'
import type { Controller } from '../controller/controller.ts'
import { SUPERVISE, type Supervisable } from '../controller/supervision.ts'
import {
  type Rule,
  type Rules,
  describeValue,
  duration,
  ofType,
  validateOptions,
  withMethods,
} from '../lib/validate.ts'

/** A `Controller`. Naming the generic class here would make `KubeObject` the inferred type of each controller's objects. */
type AnyController = Pick<Controller, 'run' | 'inspect' | 'isReady'>

/** Options of {@link runOperator}. */
export interface OperatorOptions {
  /** The name of the Lease, in the client's namespace. Replicas with the same name take turns, or share the shards. */
  readonly name: string
  /** Creates the controllers. `runOperator` runs them, and closes the cache when it ends. */
  readonly controllers: (context: {
    readonly kube: KubeClient
    readonly cache: KubeCache
  }) => readonly AnyController[] | Promise<readonly AnyController[]>
  /** Serves `/healthz`, `/readyz` and `/metrics` on all interfaces, without authentication. Default: no server. */
  readonly port?: number | undefined
  /** Default: `connect()`. */
  readonly client?: KubeClient | undefined
  /** Stops the operator, as SIGINT and SIGTERM do. */
  readonly signal?: AbortSignal | undefined
  /**
   * Milliseconds that the sources may take to sync, and for which the server may refuse a candidate's Lease requests.
   * @default 120000
   */
  readonly syncTimeoutMs?: number | undefined
  /**
   * Milliseconds that running reconciles get to finish before their signal aborts, at shutdown or when their shard
   * moves. Keep it ten seconds below the pod's `terminationGracePeriodSeconds`.
   * @default 20000
   */
  readonly gracePeriodMs?: number | undefined
  /** Divides the keys among all replicas, in this many parts: 128 at most. Default: one replica reconciles all keys. */
  readonly shards?: number | undefined
}

export interface OperatorSettings extends OperatorOptions {
  readonly syncTimeoutMs: number
  readonly gracePeriodMs: number
}

/** Each shard costs a write every two seconds. */
const MAX_SHARDS = 128
/** Leaves room for a shard's suffix within the 253 characters of a name. */
const MAX_NAME_LENGTH = 240
const DNS_LABEL = /^[a-z\d]([a-z\d-]*[a-z\d])?$/

const RULES: Rules<OperatorOptions> = {
  name: {
    expected: `a Lease name of up to ${MAX_NAME_LENGTH} lower-case letters, digits, "-" and ".", such as "my-operator"`,
    test: (value) =>
      typeof value === 'string' &&
      value.length <= MAX_NAME_LENGTH &&
      value.split('.').every((label) => DNS_LABEL.test(label)),
  },
  controllers: ofType('function'),
  port: wholeNumber(0, 65_535),
  client: { ...withMethods('resource', 'request'), expected: 'a KubeClient' },
  signal: withMethods('addEventListener'),
  syncTimeoutMs: duration,
  gracePeriodMs: duration,
  shards: wholeNumber(1, MAX_SHARDS),
}

/** @throws TypeError for a missing, unknown or invalid option */
export function resolveOperatorSettings(given: OperatorOptions): OperatorSettings {
  const options = validateOptions('runOperator', given, RULES)
  const missing = ['name', 'controllers'].find((name) => !(name in options))
  if (missing) throw new TypeError(`runOperator: option "${missing}" is required`)
  const { syncTimeoutMs = 120_000, gracePeriodMs = 20_000 } = options
  return { ...options, syncTimeoutMs, gracePeriodMs }
}

/** Checks the result of `controllers`, and gives each controller a name of its own for metrics and messages. */
export function nameControllers(controllers: readonly AnyController[]): Map<string, Controller & Supervisable> {
  const expected = 'runOperator: "controllers" must return an array of one or more different Controllers'
  if (!Array.isArray(controllers)) throw new TypeError(`${expected}, got ${describeValue(controllers)}`)
  if (controllers.length === 0) throw new TypeError(`${expected}, got an empty one`)
  const named = new Map<string, Controller & Supervisable>()
  for (const [index, controller] of (controllers as readonly (Controller & Supervisable)[]).entries()) {
    if (!(SUPERVISE in Object(controller))) {
      throw new TypeError(`${expected}; item ${index} is ${describeValue(controller)}`)
    }
    if (controllers.indexOf(controller) < index) throw new TypeError(`${expected}; item ${index} is a repetition`)
    const { name } = controller.inspect()
    let unique = name
    for (let copy = 2; named.has(unique); copy++) unique = `${name}-${copy}`
    named.set(unique, controller)
  }
  return named
}

function wholeNumber(minimum: number, maximum: number): Rule {
  return {
    expected: `a whole number from ${minimum} to ${maximum}`,
    test: (value) => Number.isInteger(value) && (value as number) >= minimum && (value as number) <= maximum,
  }
}
