/*
 * The Deployment controller replaces the condition `ProgressDeadlineExceeded` only when its replica counts improve. After
 * a rollback, it therefore reports the new generation with the condition of the old one. Only the ReplicaSet that the
 * condition's message names shows which rollout has failed.
 */
import type { KubeSender } from '../../api/transport/kube-request.ts'
import type { Deployment } from '../../api/types/objects.generated.ts'
import { delay, monotonicNow } from '../../lib/clock.ts'
import type { BoundCall } from '../../api/transport/lifetime.ts'
import { bindToClient } from '../../api/transport/transport.ts'
import { BriefReads, TIME_LIMIT_MS } from '../status/cause/brief-reads.ts'
import { replicaSetsOf } from '../status/cause/collect.ts'
import { hasCurrentTemplate } from '../status/cause/current-pods.ts'

const DEFAULT_DEADLINE_SECONDS = 600
/** The minimum time that the controller gets to replace a condition left over from an earlier rollout. */
const MIN_WAIT_MS = 2000

/** Decides whether an exceeded progress deadline belongs to a Deployment's current rollout. */
export class ProgressDeadline {
  readonly #client: KubeSender
  /** When to stop retrying the ReplicaSet list, so that a failed rollout is reported before the wait times out. */
  readonly #retriesEndAt: number | undefined
  #check: { readonly key: string; readonly call: BoundCall } | undefined
  /** The latest generation that the controller has reported without `ProgressDeadlineExceeded`. */
  #cleanGeneration: number | undefined

  constructor(client: KubeSender, timeoutMs: number | undefined) {
    this.#client = client
    if (timeoutMs !== undefined)
      this.#retriesEndAt = monotonicNow(client.session.options.clock) + timeoutMs - TIME_LIMIT_MS
  }

  /** Handles a Deployment whose rollout has not failed. Cancels any pending check of the deadline. */
  onProgress({ metadata, status }: Deployment): void {
    this.#check?.call.end()
    this.#check = undefined
    if (status?.observedGeneration === metadata?.generation) this.#cleanGeneration = metadata?.generation
  }

  /** Handles a state with `ProgressDeadlineExceeded`. Calls `fail` once the current rollout is known to have failed. */
  onExceeded(deployment: Deployment, signal: AbortSignal, fail: () => void): void {
    const { generation = 1 } = deployment.metadata ?? {}
    const { message = '' } = deployment.status?.conditions?.find(({ type }) => type === 'Progressing') ?? {}
    const replicaSet = /^ReplicaSet "(.+)"/.exec(message)?.[1]
    if (!replicaSet || !deployment.spec?.selector || generation === 1 || generation === this.#cleanGeneration)
      return fail()
    const key = `${generation} ${replicaSet}`
    if (key === this.#check?.key) return
    this.#check?.call.end()
    const call = bindToClient(this.#client, signal)
    this.#check = { key, call }
    const failUnlessEnded = (): void => void (call.signal.aborted || fail())
    this.#waitIfLeftOver(deployment, replicaSet, call.signal).then(failUnlessEnded, failUnlessEnded)
  }

  /**
   * If `ProgressDeadlineExceeded` is left over from an earlier rollout, sleeps until the current rollout's deadline.
   * The client needs its own timer, because the controller does not update the condition if the new rollout also
   * stalls.
   */
  async #waitIfLeftOver(deployment: Deployment, name: string, signal: AbortSignal): Promise<void> {
    const { clock } = this.#client.session.options
    const forMs = this.#retriesEndAt === undefined ? undefined : Math.max(0, this.#retriesEndAt - monotonicNow(clock))
    const result = { resource: 'replicasets', forMs }
    const reads = new BriefReads(this.#client, deployment.metadata!.namespace!, signal, { result })
    const sets = await replicaSetsOf(reads, deployment).finally(reads.end)
    if (reads.forbidden.size > 0) return delay(clock, MIN_WAIT_MS, signal)
    const isCurrent = sets?.some((set) => set.metadata?.name === name && hasCurrentTemplate(set, deployment))
    if (!sets?.length || isCurrent) return
    const deadlineMs = (deployment.spec?.progressDeadlineSeconds ?? DEFAULT_DEADLINE_SECONDS) * 1000
    const elapsedMs = Math.max(0, clock.now() - (lastSpecChange(deployment) ?? Infinity))
    await delay(clock, Math.max(deadlineMs - elapsedMs, MIN_WAIT_MS), signal)
  }
}

function lastSpecChange({ metadata }: Deployment): number | undefined {
  const writes = metadata?.managedFields?.filter(({ subresource, time }) => !subresource && time) ?? []
  return writes.length > 0 ? Math.max(...writes.map(({ time }) => Date.parse(time!))) : undefined
}
