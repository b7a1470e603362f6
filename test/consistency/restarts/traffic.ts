// Sends every compared client's calls during one scenario, and checks their guarantees.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client, ConfigMap, Target } from './clients.ts'
import { CONTENDERS, type Contender, FRESHREAD, WITH_RECIPE } from './contenders.ts'
import { type CallResult, type Operation, call, counterFor, timesApplied, violationsOf } from './workload.ts'

const CALLS = 100
/** The time that a client may need to notice an outage: the manual's "about two seconds", plus a margin. */
const NOTICE_MS = 2500

/** Figures for the table, and broken guarantees. */
export interface Report {
  readonly rows: readonly { readonly name: string; readonly [figure: string]: string | number }[]
  readonly violations: readonly string[]
}

interface Call {
  readonly id: string
  readonly operation: Operation
  /** When the call's last request was passed to the client, which may have sent it later. */
  requestedAt?: number
  /** Whether the call's last request is a non-idempotent write. */
  isUnsafe?: boolean
  endedAt?: number
  result?: CallResult
}

export class Traffic {
  readonly #programs: readonly (Contender & { readonly name: string; readonly calls: readonly Call[] })[]
  readonly #interruptions: number[] = []
  readonly #noticeMs: number
  #writeGate: Promise<void> | undefined

  constructor(target: Target, operations: readonly Operation[], noticeMs = NOTICE_MS) {
    this.#noticeMs = noticeMs
    this.#programs = Object.entries(CONTENDERS).map(([name, create], contender) => ({
      name,
      ...create(target),
      calls: Array.from({ length: CALLS }, (_, index) => ({
        id: `call-${contender}-${index}`,
        operation: operations[index % operations.length]!,
      })),
    }))
  }

  /** The objects that must exist before {@link send}. */
  get counters(): ConfigMap[] {
    const calls = this.#programs.flatMap((program) => program.calls)
    return calls.filter(({ operation }) => operation !== 'create').map(({ id }) => counterFor(id))
  }

  /** Starts the calls at even intervals over `durationMs`, and resolves when all have ended. */
  async send(durationMs: number): Promise<void> {
    const calls = this.#programs.flatMap((program) =>
      program.calls.map(async (each, index) => {
        const client: Client = async (message) => {
          if (message.method !== 'GET') await this.#writeGate
          each.requestedAt = performance.now()
          each.isUnsafe = message.method !== 'GET' && !message.idempotent
          return program.client(message)
        }
        await sleep((index * durationMs) / CALLS)
        each.result = await call(client, each.operation, each.id)
        each.endedAt = performance.now()
      }),
    )
    await Promise.all(calls)
  }

  /** Call this when an interruption starts. */
  markInterruption(): void {
    this.#interruptions.push(performance.now())
  }

  /** Holds new writes back for `ms`, and then passes them all to the clients at once. */
  collectWrites(ms: number): Promise<void> {
    return (this.#writeGate = sleep(ms))
  }

  /** Whether every contender is waiting for the response to a write that has been stored. */
  hasStoredWritesInFlight(stored: readonly ConfigMap[]): boolean {
    return this.#programs.every(({ calls }) => calls.some((each) => !each.result && timesApplied(each, stored) > 0))
  }

  report(stored: readonly ConfigMap[]): Report {
    const rows = this.#programs.map(({ name, calls, requests }) => ({
      name,
      failures: calls.filter(({ result }) => result!.error).length,
      'failed creates': calls.filter(({ operation, result }) => operation === 'create' && result!.error).length,
      duplicates: calls.filter((each) => timesApplied(each, stored) > 1).length,
      'failed but stored': calls.filter((each) => each.result!.error && timesApplied(each, stored) > 0).length,
      requests: requests(),
    }))
    const violations = this.#programs
      .filter(({ hasSession }) => hasSession)
      .flatMap(({ name, calls }) =>
        calls.flatMap((each) =>
          violationsOf(each.result!, stored, this.#mayFail(name, each)).map(
            (violation) =>
              `${name}, from ${this.#seconds(each.requestedAt!)} to ${this.#seconds(each.endedAt!)} s: ${violation}`,
          ),
        ),
      )
    return { rows, violations }
  }

  async close(): Promise<void> {
    for (const program of this.#programs) await program.close?.()
  }

  /**
   * With FreshRead alone, only a write that is not idempotent may fail, and only if it was in flight as an
   * interruption started. The recipe's creates never may.
   */
  #mayFail(contender: string, { operation, isUnsafe, requestedAt, endedAt }: Call): boolean {
    if (contender !== FRESHREAD && contender !== WITH_RECIPE) return true
    if (!isUnsafe || (contender === WITH_RECIPE && operation === 'create')) return false
    return this.#interruptions.some((start) => requestedAt! <= start + this.#noticeMs && endedAt! >= start)
  }

  /** Formats a time as seconds since the first interruption, or since the first call if there was none. */
  #seconds(time: number): string {
    return ((time - (this.#interruptions[0] ?? this.#programs[0]!.calls[0]!.requestedAt!)) / 1000).toFixed(1)
  }
}
