/*
 * Without the simulated cluster, nothing writes the status of a workload, so a test that waits for a rollout times out.
 * This module produces the hint that explains such a failure.
 */
import type { KubeObject } from '@freshread/core'
import { fieldsAt } from '../apiserver/resources/fields.ts'
import type { Resource } from '../apiserver/resources/resource.ts'
import type { JournalEntry } from '../control/journal/journal.ts'

const KINDS: ReadonlyMap<string, string> = new Map([
  ['apps/daemonsets', 'DaemonSet'],
  ['apps/deployments', 'Deployment'],
  ['apps/replicasets', 'ReplicaSet'],
  ['apps/statefulsets', 'StatefulSet'],
  ['batch/jobs', 'Job'],
  ['/pods', 'Pod'],
])

/** Returns the workload's kind if the request watches a single workload, as `waitForRollout` and `kubectl wait` do. */
function awaitedKind({ verb, group, resource, name, status }: JournalEntry): string | undefined {
  return verb === 'watch' && name !== '' && status === 200 ? KINDS.get(`${group}/${resource}`) : undefined
}

/**
 * Produces a hint for a failed test that waited for a workload without a simulated cluster. No warning is printed while
 * the test runs, because the test may still write the workload's status itself.
 */
export class IdleWorkloads {
  #hasSeenStatus = false

  afterWrite({ group, resource }: Resource, object: KubeObject): void {
    this.#hasSeenStatus ||= KINDS.has(`${group}/${resource}`) && hasProgress(fieldsAt(object, 'status'))
  }

  reset(): void {
    this.#hasSeenStatus = false
  }

  /**
   * Returns advice for a request that waits for a workload. Undefined for other requests, or if the test writes
   * statuses itself.
   */
  hint(entry: JournalEntry): string | undefined {
    const kind = awaitedKind(entry)
    if (kind === undefined || this.#hasSeenStatus) return undefined
    return (
      `A client watches ${kind} ${[entry.namespace, entry.name].filter(Boolean).join('/')}, but this mock server runs ` +
      'no workloads. Unless your test writes the status itself, set the option cluster: true, or the flag --cluster.'
    )
  }
}

/**
 * Whether a status differs from the initial one. A new workload's status has only zeros, and a new pod's has only its
 * QoS class and the phase Pending.
 */
function hasProgress(status: object = {}): boolean {
  return Object.entries(status).some(([field, value]) => field !== 'qosClass' && value !== 0 && value !== 'Pending')
}
