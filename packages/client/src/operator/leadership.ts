import { hostname } from 'node:os'
import { logWarning } from '../lib/warnings.ts'
import type { KubeClient } from '../api/kube-client.ts'
import type { Elections, Term } from './elections.ts'
import { leaseLabels } from './lease-labels.ts'
import type { OperatorSettings } from './options.ts'
import { Shards, groupIdentity, isGroupIdentity } from './shards.ts'
import type { Workload } from './workload.ts'

interface LeadershipOptions {
  readonly settings: OperatorSettings
  readonly kube: KubeClient
  readonly elections: Elections
  readonly workload: Workload
  readonly shutdown: AbortSignal
  /** Receives an error that must end the operator. */
  onFailure(error: unknown): void
}

/**
 * Runs this replica's share of the work until shutdown. With sharding, the replica reconciles the keys of its shards.
 * Otherwise it reconciles every key once it is the leader, or at once if the election is off. If the operator's Lease
 * is lost, the promise resolves with the cause.
 */
export function lead(options: LeadershipOptions): Promise<unknown> {
  const { settings, kube, elections, workload, shutdown, onFailure } = options
  const { name, shards: count, leaderElection, logger } = settings
  const serveAll = (term: Term): Promise<void> => workload.serve(0, term, shutdown)
  if (!leaderElection) {
    logger?.info({}, 'Leader election is off, so this process reconciles every key')
    return serveAll({ lost: new AbortController().signal, isValid: () => true, settle: elections.transitions.begin() })
  }

  const id = crypto.randomUUID()
  const identity = `${hostname()}_${id}`
  const { clock } = kube.session.options
  const onHolder = (holder: string): void => {
    if (count === undefined ? !isGroupIdentity(holder) : holder === groupIdentity(count)) return
    logWarning(
      kube.session,
      'leader election',
      `Lease ${name} is held by ${JSON.stringify(holder)}, whose "shards" option differs; this replica waits until all such replicas have stopped`,
    )
  }
  logger?.info({ lease: name, identity }, 'Joining the leader election')
  if (count === undefined)
    return elections.lead({ name, identity, labels: leaseLabels(name), signal: shutdown, onHolder }, serveAll)
  const replica = { name, id, identity, count, clock, durations: leaderElection }
  return new Shards({ ...replica, elections, workload, shutdown, onHolder, onFailure }).run()
}
