// The steps of which a script consists.
import type { Delivery } from '../sessions/network.ts'
import type { Target } from './objects.ts'

/** Writes whose response contains the object's resourceVersion or uid. */
export const PLAIN_WRITES = [
  'create',
  'create with finalizer',
  'relabel',
  'set phase',
  'patch nothing',
  'remove finalizers',
  'delete',
] as const
export const UNCONFIRMED_WRITES = ['conflict', 'dry-run conflict', 'evict', 'delete collection'] as const

export const FORGERIES = ['future version', 'mark', 'marked future version', 'everything', 'other cluster'] as const
export type Forgery = (typeof FORGERIES)[number]

/** The replicas of the service use their own long-lived session. Users get a session per request from their token. */
export type CallerName = 'service 0' | 'service 1' | 'alice' | 'bob' | 'visitor' | 'outsider'

export interface WriteStep {
  readonly do: 'write'
  readonly how: (typeof PLAIN_WRITES)[number] | (typeof UNCONFIRMED_WRITES)[number]
  readonly caller: CallerName
  readonly replica: number
  readonly target: Target
  /**
   * If true, the write makes the object match the selectors, with `app=web` or the phase Pending. Otherwise it sets
   * `app=db` or Running.
   */
  readonly selected: boolean
  /** If true, a create of an existing object becomes a delete, and a write to a missing object becomes a create. */
  readonly mustSucceed: boolean
  /** The caller gives up before the response arrives, and reads the object at once. */
  readonly interruption?: 'timeout' | 'abort' | undefined
}

export interface ReadStep {
  readonly do: 'cached get' | 'cached list' | 'live get' | 'live list' | 'wait for session'
  readonly caller: CallerName
  /** The index of the replica whose cache is read. */
  readonly replica: number
  readonly target: Target
  readonly selection: number
  /** Narrows a list to the target's namespace, or to a value of the label `app`. */
  readonly filter?: { readonly inNamespace?: boolean; readonly app?: string | undefined }
  /** Adds a term to a list's selector that every object meets, so that it differs from the other lists of a crowd. */
  readonly absentLabel?: string
  readonly timeoutMs?: number
  /** How many identical reads start concurrently. */
  readonly copies: number
  readonly interruption?: 'timeout' | 'abort' | undefined
  /** Replaces the caller's token for this request. */
  readonly forgery?: Forgery
  /** The user ignores the token in the response, as a browser does when it reads. */
  readonly keepsToken?: boolean
  /** A replica starts for this request, loads the view and stops. */
  readonly onNewReplica?: boolean
}

export type ServerFault =
  | { readonly do: 'lag' | 'lag namespaces'; readonly server: number; readonly ms: number }
  | { readonly do: 'freeze' | 'thaw' | 'restart' | 'dropWatches' | 'compact'; readonly server: number }

export type Step =
  | WriteStep
  | ReadStep
  | ServerFault
  | { readonly do: 'import token'; readonly replica: number }
  /** Drops the token of the user `visitor`. */
  | { readonly do: 'new visitor' }
  /** Replaces the first replica's cache, so that its views load again while its session writes. */
  | { readonly do: 'new cache' }
  /** Advances the storage's revision. */
  | { readonly do: 'create secret' }
  | { readonly do: 'wait'; readonly ms: number }
  | { readonly do: 'next request'; readonly delivery: Delivery }
