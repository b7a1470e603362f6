import { type Clock, systemClock } from '../lib/clock.ts'
import { baseUrl } from '../protocol/request-path.ts'

/** How a request may differ from its session's options. */
export interface RequestOptions {
  /** `false` sends this read without the session's pin. Default true. */
  readonly pin?: boolean
  /** Reads the server's current state, whatever the session's options. Default false. */
  readonly consistent?: boolean
  /** What to do when the pinned tries are used up: read unpinned, or surface. Default: the session's. */
  readonly fallback?: 'unpin' | 'error'
  /** Milliseconds from the call within which its waits must end. Default: the session's. */
  readonly maxWaitMs?: number
  /** Whether it may be one request with an identical read. Default: the session's. */
  readonly share?: boolean
}

/** Options of a session. */
export interface SessionOptions {
  /**
   * A read without a resource version: sent with the pin once there is one, at the cache's price, or kept as it is,
   * linearizable. Default `pin`.
   */
  readonly plainReads?: 'pin' | 'keep'
  /** A caller's `resourceVersion=0`: raised to the pin, or left alone. Default `pin`. */
  readonly rv0?: 'pin' | 'leave'
  /** A read of what the session knows nothing about: as the caller wrote it, or with `resourceVersion=0`. Default `consistent`. */
  readonly unpinned?: 'consistent' | 'any'
  /** What to do when the pinned tries are used up: read unpinned, or surface the "not yet". Default `unpin`. */
  readonly fallback?: 'unpin' | 'error'
  /**
   * Milliseconds from a call within which its waits between tries must end; 0: none. A try takes as long as it takes, a
   * "not yet" three seconds. Default 30 000.
   */
  readonly maxWaitMs?: number
  /** Whether identical reads that are on their way together may be one request. Default true. */
  readonly share?: boolean
  /**
   * The API servers that are meant, by URL with their path prefix, `['https://cluster:6443', 'https://rancher/k8s/clusters/c']`;
   * or with ids, `{prod: 'https://cluster:6443'}`, by which tokens, events and `clear()` name them instead. Everything
   * else passes untouched. Default: what looks like a Kubernetes API.
   */
  readonly servers?: readonly string[] | Readonly<Record<string, string>>
  /**
   * How many objects are remembered, with the namespaces and resources they are in. When there are more, all are
   * forgotten, and each is read without a resource version first. Default 1000.
   */
  readonly maxObjects?: number
  /** Default: the machine's clock. */
  readonly clock?: Clock
  /** A random number in [0, 1), for jitter. Default `Math.random`. */
  readonly random?: () => number
  /** Told once about a set-up that cannot work. Default `console.warn`. */
  readonly warn?: (message: string) => void
}

/** Options with their defaults filled in. */
export interface ResolvedOptions extends Required<Omit<SessionOptions, 'servers'>> {
  /** The API servers' ids by URL; `undefined`: whatever looks like one, named by its URL. */
  readonly servers: ReadonlyMap<string, string> | undefined
}

const DEFAULTS: Omit<ResolvedOptions, 'servers'> & Required<RequestOptions> = {
  pin: true,
  consistent: false,
  plainReads: 'pin',
  rv0: 'pin',
  unpinned: 'consistent',
  fallback: 'unpin',
  maxWaitMs: 30_000,
  share: true,
  maxObjects: 1000,
  clock: systemClock,
  // Read at each call, so that random numbers faked later are obeyed.
  random: () => Math.random(),
  warn: (message) => console.warn(message),
}

/** What else the options may be that are one of two words. */
const OTHERS: Readonly<Record<string, unknown>> = {
  plainReads: 'keep',
  rv0: 'leave',
  unpinned: 'any',
  fallback: 'error',
}

/** Whether an option may have this value: one of its words, or what is like its default. */
function isGood(name: string, value: unknown): boolean {
  if (name === 'servers')
    return typeof value === 'object' && Object.values(value!).every((url: string) => URL.canParse(url, baseUrl()))
  const usual = DEFAULTS[name as keyof typeof DEFAULTS]
  if (typeof usual === 'string') return value === usual || value === OTHERS[name]
  if (typeof value !== typeof usual) return false
  // A clock has to have what the machine's has.
  return typeof value === 'number' ? value >= 0 : Object.keys(usual).every((key) => key === 'monotonic' || key in Object(value))
}

/** The options that were given a value. Throws a TypeError naming one that is wrong or unknown. */
export function checkOptions<T extends RequestOptions | SessionOptions>(options: T | undefined): T {
  const given = Object.entries(options ?? {}).filter(([, value]) => value !== undefined)
  for (const [name, value] of given) {
    if (value === null || !isGood(name, value)) throw new TypeError(`FreshRead: bad option ${name}: ${value as string}`)
  }
  return Object.fromEntries(given) as T
}

/** Fills in the defaults. */
export function resolveOptions(options: SessionOptions | undefined): ResolvedOptions {
  const { servers, ...others } = checkOptions(options)
  const idOf = ([id, server]: [string, string]): [string, string] => {
    const url = new URL(server, baseUrl()).href.replace(/\/+$/, '')
    return [url, Array.isArray(servers) ? url : id]
  }
  return { ...DEFAULTS, ...others, servers: servers && new Map(Object.entries(servers).map(idOf)) }
}
