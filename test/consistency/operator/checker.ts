import type { Actor, Difference } from './differences.ts'

/** The time allowed for a failover: a 15 s Lease, polling every 2 to 4.4 s, and a margin for a busy machine. */
const FAILOVER_MS = 30_000

/** A parsed line of the output of variant.ts. */
export interface Line {
  readonly what: string
  readonly at: number
  readonly subject: string
}

export function parseLine(line: string): Line {
  const [what = '', time, subject = ''] = line.split(' ')
  return { what, at: Number(time), subject }
}

interface Reconcile {
  readonly pod: string
  readonly key: string
  readonly start: number
  end: number
  /** The process got SIGSTOP during the reconcile. No Lease can prevent a write that it sends when it resumes. */
  wasPaused: boolean
  /** The reconcile was paused before it called the client, so the client must reject the write. */
  wasBlocked: boolean
}

/** Checks the operators' output, their health probes, and the work that they leave undone. */
export class Checker {
  readonly violations: string[] = []
  readonly #report: (message: string) => void
  /** The prefixes of the messages printed during the current fault, used to skip repeats. */
  readonly #noted = new Set<string>()
  readonly #reconciles: Reconcile[] = []
  readonly #duplicates: { readonly key: string; readonly at: number }[] = []
  /** When each operator last finished a reconcile or raised an alarm (a failed probe or a non-zero exit). */
  readonly #heardAt = new Map<Actor, number>()
  /** When each piece of undone work was first seen. */
  #pending = new Map<string, Difference & { readonly since: number }>()
  #longestSilenceMs = 0
  #excusedDuplicates = 0

  constructor(report: (message: string) => void) {
    this.#report = report
  }

  beginFault(name: string): void {
    this.#noted.clear()
    this.#report(name)
  }

  note(message: string): void {
    this.#report(`  ${message}`)
  }

  /** Prints a message, unless a similar one has been printed during this fault. */
  noteOnce(message: string): void {
    const kind = message.slice(0, 40)
    if (!this.#noted.has(kind)) this.note(message.slice(0, 190))
    this.#noted.add(kind)
  }

  violate(message: string): void {
    if (this.violations.includes(message)) return
    this.violations.push(message)
    this.#report(`VIOLATION: ${message}`)
  }

  /** Receives a line that an operator printed. */
  onLine(pod: string, line: string): void {
    const { what, at, subject: key } = parseLine(line)
    if (line.includes('Reconciled')) this.#heardAt.set('guide', Date.now())
    if (what === 'Revised') this.#heardAt.set('variant', Date.now())
    if (what === 'start') {
      this.#reconciles.push({ pod, key, start: at, end: Infinity, wasPaused: false, wasBlocked: false })
    }
    if (what === 'end') for (const one of this.#runningIn(pod)) if (one.key === key) one.end = at
    if (what === 'blocked') for (const one of this.#runningIn(pod)) if (one.key === key) one.wasBlocked = true
    if (what === 'duplicate') this.#duplicates.push({ key, at })
  }

  onPause(pod: string): void {
    for (const reconcile of this.#runningIn(pod)) reconcile.wasPaused = true
  }

  onExit(pod: string): void {
    for (const reconcile of this.#runningIn(pod)) reconcile.end = Date.now()
  }

  onAlarm(actor: Actor): void {
    this.#heardAt.set(actor, Date.now())
  }

  /**
   * Reports an operator that stalls silently. While it has work to do, it must finish a reconcile or raise an alarm at
   * least every {@link FAILOVER_MS}.
   */
  observe(differences: readonly Difference[], at: number): void {
    const previous = this.#pending
    this.#pending = new Map(differences.map((one) => [one.subject, previous.get(one.subject) ?? { ...one, since: at }]))
    for (const { actor, since } of this.#pending.values()) {
      if (actor === 'collector') continue
      const silenceMs = at - Math.max(since, this.#heardAt.get(actor) ?? 0)
      this.#longestSilenceMs = Math.max(this.#longestSilenceMs, silenceMs)
      if (silenceMs > FAILOVER_MS)
        this.violate(`the ${actor} made no progress for ${FAILOVER_MS} ms, and did not say so`)
    }
  }

  /** Whether the operators have done all the work that was seen before a time. */
  hasRecoveredFrom(time: number): boolean {
    return [...this.#pending.values()].every(({ actor, since }) => actor === 'collector' || since > time)
  }

  /** Runs the checks that need the whole history, and returns the run's figures. */
  finish(): Record<string, number> {
    for (const { subject } of this.#pending.values()) this.violate(`${subject} is still undone at the end`)
    if (this.#reconciles.length === 0) this.violate('the variant never reconciled')
    const awake = this.#reconciles.filter(({ wasPaused }) => !wasPaused).sort((a, b) => a.start - b.start)
    const latest = new Map<string, Reconcile>()
    for (const one of awake) {
      const other = latest.get(one.key)
      if (other && one.start < other.end) {
        this.violate(`${one.key} ran in ${other.pod} and ${one.pod} at ${new Date(one.start).toISOString()}`)
      }
      if (!other || one.end > other.end) latest.set(one.key, one)
    }
    for (const { key, at } of this.#duplicates) {
      const isExcused = this.#reconciles.some(
        (one) => one.wasPaused && !one.wasBlocked && one.key === key && one.start < at && at < one.end + FAILOVER_MS,
      )
      if (isExcused) this.#excusedDuplicates++
      else this.violate(`${key} had a duplicate child at ${new Date(at).toISOString()}`)
    }
    return {
      'reconciles of the variant': this.#reconciles.length,
      'reconciles that SIGSTOP interrupted': this.#reconciles.length - awake.length,
      'duplicates that those created': this.#excusedDuplicates,
      'longest stall without an alarm, in seconds': Math.round(this.#longestSilenceMs / 1000),
      violations: this.violations.length,
    }
  }

  #runningIn(pod: string): Reconcile[] {
    return this.#reconciles.filter((one) => one.pod === pod && one.end === Infinity)
  }
}
