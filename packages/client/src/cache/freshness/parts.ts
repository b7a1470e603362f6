import type { ResourceClient, Selection } from '../../api/resource/resource-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { Store } from '../store/store.ts'
import type { ListWatch } from '../watch/list-watch.ts'
import type { Reflector } from '../watch/reflector.ts'
import type { Waiters } from '../watch/waiters.ts'
import type { WatchRepair } from '../watch/watch-repair.ts'
import type { WatchStatus } from '../watch/watch-status.ts'
import type { GoalJudge } from './goal.ts'
import type { Judge } from './judge.ts'
import type { LateEvents } from './late-events.ts'
import type { Lookups } from './lookups.ts'
import type { MissedObjects } from './missed-objects.ts'
import type { Reporter } from './reporter.ts'
import type { ServerReads } from './server-reads.ts'
import type { SessionFeed } from './session-feed.ts'

/** The informer's components and callbacks that `Freshness` uses. */
export interface FreshnessOptions<T extends KubeObject> {
  readonly resource: ResourceClient<T>
  readonly selection: Selection
  readonly listWatch: ListWatch<T>
  readonly store: Store<T>
  readonly connection: WatchStatus
  readonly repair: WatchRepair
  /** Called after each batch of events, error and change of the connection state. */
  readonly observers: Set<() => void>
  readonly hasTransform: boolean
  /** Whether the program reads the store itself, and not through a view or a function such as `followLogs`. */
  isReadDirectly(): boolean
  /** Returns the reflector, or `undefined` if the informer is not running. */
  reflector(): Reflector<T> | undefined
  /** Returns the error that waits reject with, once the informer has been stopped. */
  stopReason(): Error | undefined
  hasReached(resourceVersion: string): boolean
}

/** The state that one informer's reads, waits and watch share. */
export interface Parts<T extends KubeObject> extends FreshnessOptions<T> {
  readonly judge: Judge
  readonly goals: GoalJudge
  /** The callers that are waiting for the store. They are rejected if the informer stops or etcd is restored. */
  readonly waiters: Waiters
  readonly missed: MissedObjects
  readonly server: ServerReads<T>
  readonly feed: SessionFeed<T>
  readonly lookups: Lookups<T>
  readonly lateEvents: LateEvents<T>
  readonly reporter: Reporter<T>
}
