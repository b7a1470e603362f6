import { createKubeServer, type JournalEntry, type KubeServer } from '@freshread/mock-server'
import { ensureOk } from '../cluster.ts'
import { parseSchedule, printSchedule, splitEvent } from './schedule.ts'
import { json } from './variables.ts'

/** An API server in memory, and its replica. It serves one side of one run. */
export class LabServer {
  readonly #server: KubeServer = createKubeServer()

  fetch(path: string, init?: RequestInit, isReplica = false): Promise<Response> {
    return this.#server.fetch(isReplica ? `/_freshread/replica${path}` : path, init)
  }

  /** Creates a namespace, and waits until the caches of these collections have caught up. */
  async prepare(namespace: string, collections: readonly string[], hasReplicas: boolean): Promise<void> {
    await ensureOk(this.fetch('/api/v1/namespaces', json({ metadata: { name: namespace } })))
    // The first write of a kind is slow, which would distort the transcript's times. The response does not matter.
    for (const path of collections) await this.fetch(`${path}?dryRun=All`, json({ metadata: { name: 'warm-up' } }))
    for (const isReplica of hasReplicas ? [false, true] : [false]) {
      for (const path of collections) await ensureOk(this.fetch(`/_freshread/unseen${path}`, {}, isReplica))
    }
  }

  /** Injects faults by request number. The lab simulates a crash itself, so the server only has to lose that request. */
  schedule(schedule: string): void {
    const events = parseSchedule(schedule).map((event) =>
      splitEvent(event).kind === 'crash' ? { ...event, name: 'lost' } : event,
    )
    this.#server.control.schedule(printSchedule(events))
  }

  /** Whether the latest such GET lacked an earlier write. Only the journal knows that. */
  async wasStale(url: string, status: number, isReplica: boolean): Promise<boolean> {
    const filter = new URLSearchParams({ method: 'GET', url, status: String(status) })
    const response = await ensureOk(this.fetch(`/_freshread/journal?${filter}`, {}, isReplica))
    return ((await response.json()) as JournalEntry[]).at(-1)?.stale === true
  }
}
