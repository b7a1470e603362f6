import { goQuote } from '../apimachinery/go-text.ts'
import { checkOptionNames, type OptionNames } from '../apimachinery/options.ts'
import {
  inertFeatures,
  knownFeatures,
  type FeatureName,
  type FeatureStage,
  type VersionedFeature,
} from './known-features.ts'

/**
 * Versions that can be emulated, oldest first.
 *
 * A version selects the cache's behaviour and the defaults of the feature gates. In the mock server, it is also the
 * Pod Security policy version that `latest` refers to, and `/version` reports it. Every version
 * exposes the metrics of 1.38, except for two stages of an event's dispatch time.
 *
 * The versions respond differently to reads while the cache lags behind etcd (see docs/reference/watch-cache.md). They
 * also differ in these ways:
 *
 * | Topic | Behaviour | Gate |
 * |---|---|---|
 * | Idle caches, from 1.31 | While a read waits, its cache asks etcd for the current revision every 100 ms | `ConsistentListFromCache` |
 * | Idle caches, before 1.31 | If its resource has no writes, a cache learns etcd's revision only every 10 minutes. A LIST from etcd can return a newer resourceVersion than the cache knows, so a read at that version can get 504 although the cache has missed no event | |
 * | Initializing caches, from 1.31 | GETs go to etcd, and so do LISTs that have a limit and no selector. Other LISTs and WATCHes get 429 "storage is (re)initializing". `Retry-After` is 1 s. From 1.33, it grows the longer the cache is unready, up to 30 s | `ResilientWatchCacheInitialization` |
 * | Initializing caches, before 1.31 | GETs and LISTs with `resourceVersion=0` go to etcd. Other cache reads and WATCHes block until the cache is ready | |
 * | Snapshots | From 1.34, the cache keeps snapshots of its past states, and uses them to serve LISTs at an exact resourceVersion or with a continue token. If the snapshot is gone, the request goes to etcd | `ListFromCacheSnapshot` |
 * | Future revisions | Before 1.34, an exact LIST at a revision that etcd has not reached gets 500 instead of 504 | |
 * | Streaming lists | They are on in 1.32 and from 1.34. In 1.38, they cannot be turned off | `WatchList` |
 * | GETs without a resourceVersion, and writes | From 1.38, they read the current object from the cache | `ConsistentGetFromCache` |
 * | Slow watchers | Before 1.38, a watch is closed when its buffer fills. From 1.38, it catches up from the cache's history, and gets 410 if the history no longer has its next event | `WatchCacheStallResume` |
 * | Deletes | From 1.38, the Status of a delete, an eviction or a binding has a `metadata.resourceVersion`. An update that removes the last finalizer returns the resourceVersion at which the object was deleted | |
 * | Continue tokens | From 1.38, the start key in a token from the cache has no leading slash. Every version accepts both forms | |
 * | Errors | From 1.38, the mock server returns 422 for a GET with a malformed resourceVersion, and a Status instead of plain text for the 404 of an unknown API group or path | |
 * | Sharding | It is on from 1.38. From 1.38, an invalid `shardSelector` gets 400 instead of 500 | `ShardedListAndWatch` |
 *
 * In 1.38, a write reads the current object from the cache instead of etcd, so some writes wait for a lagging cache:
 *
 * - A delete begins with a consistent GET, which waits for the cache even if the cached object is current. If the cached
 *   object is stale, the delete waits a second time.
 * - An update waits if the server rejects it, or if it removes the last finalizer. In both cases, the server must first
 *   confirm that its decision was not based on a stale cached object.
 * - A create waits if the cache has missed the creation or deletion of its namespace.
 * - The mock server's `load()` and its own controllers skip these waits.
 *
 * The emulation has these known limits:
 *
 * - A real 1.33 server returns 410 for a watch from `resourceVersion=1`. The emulation does not reproduce this.
 * - A real server can serve the first LIST of a new CRD while that CRD's cache is still starting. With its
 *   `coldCaches` option, the mock server returns 429 for that LIST instead.
 * - Two parts of 1.38 are not emulated: the delay of up to 100 ms before a watch starts or resumes, and storage
 *   compression.
 */
export const emulatedVersions = [
  '1.29',
  '1.30',
  '1.31',
  '1.32',
  '1.33',
  '1.34',
  '1.35',
  '1.36',
  '1.37',
  '1.38',
] as const

/** A version that can be emulated. */
export type EmulatedVersion = (typeof emulatedVersions)[number]

/**
 * The Kubernetes version that is emulated by default. It is one minor version behind the newest, which few clusters run
 * yet. A release can move to a newer one, so set `emulatedVersion` if a test depends on a version's behaviour.
 */
export const defaultEmulatedVersion: EmulatedVersion = '1.37'

/** Options of {@link FeatureGates}. */
export interface FeatureGatesOptions {
  /** The version whose defaults apply. Default {@link defaultEmulatedVersion}. */
  readonly emulatedVersion?: string | undefined
  /** Gate values that override the defaults. */
  readonly overrides?: Readonly<Record<string, boolean>> | undefined
}

const optionNames: OptionNames<FeatureGatesOptions> = { emulatedVersion: true, overrides: true }

/** A feature gate's current state. */
export interface FeatureState {
  readonly name: FeatureName
  readonly stage: FeatureStage
  readonly enabled: boolean
}

/**
 * A set of feature gates (`component-base: featuregate/feature_gate.go`). kube-apiserver's gates are global to the
 * process, but here each server has its own set.
 */
export class FeatureGates {
  readonly emulatedVersion: EmulatedVersion
  /** The gates in `overrides` that FreshRead recognizes but does not implement. */
  readonly withoutEffect: readonly FeatureName[]
  readonly #states = new Map<string, FeatureState>()

  /** Throws a TypeError for an unknown option or an unsupported version, or if `overrides` names an unknown gate or changes a locked gate. */
  constructor(options: FeatureGatesOptions = {}) {
    checkOptionNames('FeatureGates', options, optionNames, remedyForOption)
    this.emulatedVersion = checkVersion(options.emulatedVersion ?? defaultEmulatedVersion)
    const specs = new Map<string, VersionedFeature | undefined>()
    for (const [name, versions] of Object.entries(knownFeatures)) {
      const spec = versions.findLast(({ version }) => minor(version) <= minor(this.emulatedVersion))
      specs.set(name, spec)
      if (spec !== undefined) {
        this.#states.set(name, { name: name as FeatureName, stage: spec.stage, enabled: spec.default })
      }
    }
    const problems: string[] = []
    for (const [name, enabled] of Object.entries(options.overrides ?? {})) {
      const problem = this.#override(name, enabled, specs)
      if (problem !== undefined) problems.push(problem)
    }
    this.withoutEffect = Object.keys(options.overrides ?? {}).filter((name): name is FeatureName =>
      inertFeatures.has(name),
    )
    if (problems.length > 0) throw new TypeError(problems.length === 1 ? problems[0] : `[${problems.join(', ')}]`)
  }

  /** Whether a gate is on. Gates newer than the emulated version are off. */
  enabled(name: FeatureName): boolean {
    return this.#states.get(name)?.enabled ?? false
  }

  /**
   * Whether the emulated version is `version` or later. Use it for behaviour that Kubernetes changed without a feature
   * gate.
   */
  isAtLeast(version: EmulatedVersion): boolean {
    return minor(this.emulatedVersion) >= minor(version)
  }

  /** The emulated version's gates, sorted by name. */
  list(): FeatureState[] {
    return [...this.#states.values()]
  }

  #override(
    name: string,
    enabled: boolean,
    specs: ReadonlyMap<string, VersionedFeature | undefined>,
  ): string | undefined {
    if (!specs.has(name)) return `unrecognized feature gate: ${name}`
    if (typeof enabled !== 'boolean') return `invalid value of ${name}=${String(enabled)}, it must be true or false`
    const spec = specs.get(name)
    if (spec === undefined) {
      const compatible = `1.${minor(this.emulatedVersion) - 1}`
      return `cannot set feature gate ${name} to ${enabled}, feature is PreAlpha at emulated version ${this.emulatedVersion}, min compatibility version ${compatible}`
    }
    if (spec.locked === true && enabled !== spec.default) {
      return `cannot set feature gate ${name} to ${enabled}, feature is locked to ${spec.default}`
    }
    this.#states.set(name, { name: name as FeatureName, stage: spec.stage, enabled })
    return undefined
  }
}

/** Returns the option `featureGates`, or its default. Throws a TypeError for a value of another type. */
export function featureGatesOption(given: FeatureGates | undefined): FeatureGates {
  const gates = given ?? new FeatureGates()
  // `instanceof` would reject the gates of another installed copy.
  if (typeof gates.enabled === 'function') return gates
  throw new TypeError(
    'option featureGates must be a FeatureGates, such as new FeatureGates({ overrides: { WatchList: false } })',
  )
}

function remedyForOption(name: string): string | undefined {
  return /^[A-Z]/.test(name) ? `write new FeatureGates({ overrides: { ${name}: … } })` : undefined
}

/** Parses `Name=true,Other=false`. Throws a TypeError with upstream's message for invalid input. */
export function parseFeatureGates(text: string): Record<string, boolean> {
  const overrides: Record<string, boolean> = {}
  for (const part of text.split(',')) {
    if (part.trim() === '') continue
    const at = part.indexOf('=')
    const name = (at < 0 ? part : part.slice(0, at)).trim()
    if (at < 0) throw new TypeError(`missing bool value for ${name}`)
    const value = part.slice(at + 1).trim()
    if (/^(1|t|T|TRUE|true|True)$/.test(value)) overrides[name] = true
    else if (/^(0|f|F|FALSE|false|False)$/.test(value)) overrides[name] = false
    else {
      const why = `strconv.ParseBool: parsing ${goQuote(value)}: invalid syntax`
      throw new TypeError(`invalid value of ${name}=${value}, err: ${why}`)
    }
  }
  return overrides
}

function checkVersion(version: string): EmulatedVersion {
  const known = emulatedVersions.find((one) => one === version)
  if (known !== undefined) return known
  const [oldest, newest] = [emulatedVersions[0], emulatedVersions.at(-1)!]
  throw new TypeError(`emulation version ${version} is not between [${oldest}, ${newest}]`)
}

function minor(version: string): number {
  return Number(version.slice(version.indexOf('.') + 1))
}
