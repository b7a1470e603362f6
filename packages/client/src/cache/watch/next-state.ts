// Decides which request a reflector sends next. Every reason to reload a collection is a case of `nextState`.
//
// | Request | What is sent | What follows once it has filled the store |
// |---|---|---|
// | `watch-list` | A watch that starts with all objects | `synced` is emitted, and the same watch continues |
// | `list` | A paged, consistent list | `synced` is emitted, and a watch follows |
// | `relist` | A list, while the store stays usable | A watch follows |
// | `watch` | A watch from the store's version | It fills nothing, and is repeated when it ends |
//
// If the last list had no version, `watch` lists before it resumes. Such a server may start each watch from the present,
// as OpenShift does for Projects, so the watch alone would lose changes.
import { KubeError } from '../../api/kube-error.ts'
import { type Outcome, isTransient } from '../../failures/classify.ts'
import { WatchListIgnored } from './watch-list-load.ts'

/** The resourceVersion of a consistent read. */
export const MOST_RECENT = ''

/** After this many consecutive failed or empty watches, the reflector reloads the collection. */
const MAX_RESUME_ATTEMPTS = 3
/**
 * After a process pause this long, relist instead of resuming the watch. By default, the server compacts its history at
 * this interval, so a resumed watch would open and then fail with a 410.
 */
const HISTORY_MS = 300_000
/** The statuses with which a server says that it has no WatchList. */
const WATCH_LIST_REJECTIONS = [400, 405, 422]

type NextRequest =
  | { readonly name: 'watch-list' | 'list' | 'watch' }
  | { readonly name: 'relist'; readonly notOlderThan: string }

export interface ReflectorState {
  readonly request: NextRequest
  readonly useWatchList: boolean
  /** Consecutive watches that the server ended early, without any event. */
  readonly emptyWatches: number
}

/** A reason to replace the watch. It never restarts a load, which a frequent reason would keep from finishing. */
export type Interruption =
  /** The informer's `resyncMs` has passed. */
  | { readonly kind: 'resync' }
  /** The watch has not delivered an expected event. `WatchRepair` decides when that is late. */
  | { readonly kind: 'late-event' }
  /** The process was paused, which may have broken the connection. */
  | { readonly kind: 'paused'; readonly ms: number }
  /** The watch lags, and a new one may reach a healthier server. */
  | { readonly kind: 'lagging' }

export type Trigger =
  | Interruption
  /** A list or a WatchList has filled the store. */
  | { readonly kind: 'loaded' }
  /** The server has ended the watch without an error. */
  | { readonly kind: 'closed'; readonly wasEmpty: boolean }
  | Failure
  /** The session has found that the server's storage is older than the store. */
  | { readonly kind: 'rewound' }

/** A failed request. A brief failure is not a trigger, because the reflector just repeats the request. */
interface Failure {
  readonly kind: 'failed'
  readonly error: unknown
  readonly outcome: Outcome
  /** Consecutive connections without progress, including this one. */
  readonly failures: number
}

export function initialState(useWatchList: boolean): ReflectorState {
  return startOver({ useWatchList, emptyWatches: 0 })
}

/** Whether the store has been filled since the reflector last started over. */
export function isSynced({ request }: ReflectorState): boolean {
  return request.name === 'watch' || request.name === 'relist'
}

/** Whether no load is in progress or due. */
export function isWatching({ request }: ReflectorState): boolean {
  return request.name === 'watch'
}

/** @param storeVersion is empty before the first load, and for an aggregated API that has no versions */
export function nextState(state: ReflectorState, trigger: Trigger, storeVersion: string): ReflectorState {
  switch (trigger.kind) {
    case 'loaded':
      return { ...state, request: { name: 'watch' } }
    case 'closed': {
      const emptyWatches = trigger.wasEmpty ? state.emptyWatches + 1 : 0
      const canResume = storeVersion !== '' && emptyWatches < MAX_RESUME_ATTEMPTS
      return canResume ? { ...state, emptyWatches } : relist({ ...state, emptyWatches: 0 }, storeVersion)
    }
    case 'failed':
      return afterFailure(state, trigger, storeVersion)
    case 'rewound':
      return startOver(state)
    default:
      return isWatching(state) ? afterInterruption(state, trigger, storeVersion) : state
  }
}

function afterInterruption(state: ReflectorState, interruption: Interruption, storeVersion: string): ReflectorState {
  switch (interruption.kind) {
    case 'resync':
      return relist(state, storeVersion)
    case 'late-event':
      return relist(state, MOST_RECENT)
    case 'paused':
      return interruption.ms >= HISTORY_MS ? relist(state, MOST_RECENT) : state
    case 'lagging':
      return state
  }
}

function afterFailure(
  state: ReflectorState,
  { error, outcome, failures }: Failure,
  storeVersion: string,
): ReflectorState {
  switch (state.request.name) {
    case 'watch-list': {
      const isRejected = error instanceof KubeError && WATCH_LIST_REJECTIONS.includes(error.code)
      const isUnsupported = isRejected || error instanceof WatchListIgnored
      return { ...state, request: { name: 'list' }, useWatchList: !isUnsupported }
    }
    case 'list':
      return state
    case 'relist':
      // The server may have refused the version, so only a transient error keeps it.
      return isTransient(outcome) && storeVersion ? state : relist(state, MOST_RECENT)
    case 'watch':
      if (!storeVersion) return relist(state, MOST_RECENT)
      // After a transient error, the version may still be valid, and a reload would add load.
      if (isTransient(outcome)) return state
      return outcome.kind === 'gone' || failures >= MAX_RESUME_ATTEMPTS ? startOver(state) : state
  }
}

/** A store that is still being filled needs no second load. */
function relist(state: ReflectorState, notOlderThan: string): ReflectorState {
  return isSynced(state) ? { ...state, request: { name: 'relist', notOlderThan } } : state
}

/**
 * Loads with a consistent read. A read from the server's cache could miss writes that this program made before a
 * restart (kubernetes#59848).
 */
function startOver(state: Omit<ReflectorState, 'request'>): ReflectorState {
  return { ...state, request: { name: state.useWatchList ? 'watch-list' : 'list' } }
}
