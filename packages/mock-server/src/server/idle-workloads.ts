/*
 * Without the simulated cluster, nothing writes the status of a workload. A wait for it then shows only as a timeout.
 */
import type { Clock } from '@freshread/core'
import { setBackgroundTimer } from '@freshread/core/apiserver'
import type { OpenStreams } from '../apiserver/endpoints/open-streams.ts'
import type { KubeResponse } from '../apiserver/wire/message.ts'
import { fieldsAt } from '../apiserver/resources/fields.ts'
import type { VerbHost } from '../apiserver/request/scope.ts'
import type { JournalEntry } from '../control/journal.ts'
import { printWarning } from '../lib/terminal.ts'

/** Within the five seconds that test runners allow by default. */
const WARN_AFTER_MS = 3000

const KINDS: ReadonlyMap<string, string> = new Map([
  ['apps/daemonsets', 'DaemonSet'],
  ['apps/deployments', 'Deployment'],
  ['apps/replicasets', 'ReplicaSet'],
  ['apps/statefulsets', 'StatefulSet'],
  ['batch/jobs', 'Job'],
  ['/pods', 'Pod'],
])

/** The kind of the workload, if a request watches a single one, as `waitForRollout` and `kubectl wait` do. */
function awaitedKind({ verb, group, resource, name, status }: JournalEntry): string | undefined {
  return verb === 'watch' && name !== '' && status === 200 ? KINDS.get(`${group}/${resource}`) : undefined
}

/** For a server without a cluster: the advice for a request that waits for a workload. Undefined for other requests. */
export function clusterHint(entry: JournalEntry): string | undefined {
  const kind = awaitedKind(entry)
  if (kind === undefined) return undefined
  return (
    `A client watches ${kind} ${[entry.namespace, entry.name].filter(Boolean).join('/')}, but this mock server runs ` +
    'no workloads. Unless your test writes the status itself, set the option cluster: true, or the flag --cluster.'
  )
}

/** Warns once if a client keeps waiting for a workload whose status nobody has written. */
export class IdleWorkloads {
  readonly #clock: Clock
  readonly #streams: OpenStreams
  readonly #lookup: VerbHost['lookup']
  #hasWarned = false

  constructor(clock: Clock, streams: OpenStreams, lookup: VerbHost['lookup']) {
    this.#clock = clock
    this.#streams = streams
    this.#lookup = lookup
  }

  afterResponse(entry: JournalEntry, { body }: KubeResponse): void {
    // Pages often watch a pod without waiting for it, so only a failed test's report mentions one.
    if (this.#hasWarned || awaitedKind(entry) === undefined || entry.resource === 'pods') return
    if (body === undefined || ArrayBuffer.isView(body)) return
    const timer = setBackgroundTimer(this.#clock, () => void this.#check(entry), WARN_AFTER_MS)
    const cancel = (): void => this.#clock.clearTimeout(timer)
    if (!this.#streams.whenOver(body, cancel)) cancel()
  }

  async #check(entry: JournalEntry): Promise<void> {
    // The lookup fails if the server closes meanwhile.
    const object = await this.#lookup(entry.group, entry.resource, entry.namespace, entry.name).catch(() => undefined)
    if (object === undefined || this.#hasWarned || hasProgress(fieldsAt(object, 'status'))) return
    this.#hasWarned = true
    printWarning(`FreshRead: ${clusterHint(entry)}`)
  }
}

/** A new workload's status has only zeros. */
function hasProgress(status: object = {}): boolean {
  return Object.values(status).some((value) => value !== 0)
}
