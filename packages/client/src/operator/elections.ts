import type { KubeClient } from '../api/kube-client.ts'
import { isPermanent } from '../failures/classify.ts'
import { ELECTION_HOOKS, type ElectionHooks, LeaderElector } from '../controller/election/leader-election.ts'
import type { Lease } from '../controller/election/lease-lock.ts'
import { type Problem, publicReason } from '../controller/supervision.ts'
import { startTimer } from '../lib/clock.ts'
import { codedError } from '../lib/coded-error.ts'
import { messageOf } from '../lib/platform.ts'
import { onAbort } from '../lib/signal.ts'
import { logWarning } from '../lib/warnings.ts'
import type { OperatorSettings } from './options.ts'
import { Rounds } from './rounds.ts'
import { Transitions } from './transitions.ts'

/** A period during which this replica holds a Lease. */
export interface Term {
  /** Aborts if the Lease is lost. */
  readonly lost: AbortSignal
  /** Whether the Lease is still held. It may have expired while the process was paused; if so, this aborts `lost`. */
  isValid(): boolean
  /** Reports that the work has begun. */
  settle(): void
}

interface Candidacy extends Pick<ElectionHooks, 'members' | 'mayBeHeld' | 'labels'> {
  readonly name: string
  readonly identity: string
  /** Stops waiting for the Lease. It has no effect once the Lease is acquired. */
  readonly signal: AbortSignal
  onHolder?(identity: string): void
}

/** Runs an operator's elections, and keeps their state for probes and metrics. */
export class Elections {
  /** Whether this replica holds each Lease, by name. It includes every Lease that the replica has tried to acquire. */
  readonly isHeld: Map<string, boolean> = new Map()
  /** The steps that `whenIdle()` waits for: the first attempt to acquire a Lease, and the start of a leader's work. */
  readonly transitions: Transitions = new Transitions()
  readonly rounds: Rounds
  readonly #kube: KubeClient
  readonly #settings: OperatorSettings
  /** The error of each running election's last attempt. */
  readonly #errors = new Map<string, unknown>()

  constructor(kube: KubeClient, settings: OperatorSettings) {
    this.#kube = kube
    this.#settings = settings
    this.rounds = new Rounds(kube.session.options.clock)
  }

  problems(): Problem[] {
    return Array.from(this.#errors, ([name, cause]) => ({
      message: `requests for Lease ${name} fail${publicReason(cause)}`,
      fails: ['readyz'],
    }))
  }

  /**
   * Waits for a Lease, holds it while `work` runs, and releases it. After a lost Lease or a rejection of `work`, some
   * work may still be running. The Lease is then left to expire instead of being released.
   *
   * @returns the cause, if the Lease was lost
   * @throws if `work` rejects, or the server keeps refusing the candidate
   */
  async lead(
    { name, identity, signal, onHolder, ...hooks }: Candidacy,
    work: (term: Term) => Promise<void>,
  ): Promise<unknown> {
    const { logger, syncTimeoutMs } = this.#settings
    const candidacy = new AbortController()
    const lost = new AbortController()
    const removeAbortListener = onAbort(signal, () => candidacy.abort())
    let refusal: unknown
    let cancelTimer: (() => void) | undefined
    let mayRelease = true
    let settle = this.transitions.begin()
    let endAttempt = this.rounds.attempts.begin()
    const waitToRetry: ElectionHooks['waitToRetry'] = async (ms, stop) => {
      settle()
      endAttempt()
      await this.rounds.next(ms, stop)
      endAttempt = this.rounds.attempts.begin()
    }
    const giveUp = (): void => {
      refusal = this.#errors.get(name)
      candidacy.abort()
    }
    const onAttempt = (error: unknown): void => {
      if (error === undefined) this.#errors.delete(name)
      else this.#errors.set(name, error)
      if (isPermanent(error) && !this.isHeld.get(name)) {
        // Give up only after `syncTimeoutMs`, because the operator's Role may not have been created yet.
        cancelTimer ??= startTimer(this.#kube.session.options.clock, giveUp, syncTimeoutMs)
      } else cancelTimer = void cancelTimer?.()
    }
    const elector = this.#createElector(name, identity, {
      ...hooks,
      mayRelease: () => mayRelease,
      onAttempt,
      waitToRetry,
    })
    const isValid = (): boolean => {
      if (!elector.isLeader && !lost.signal.aborted) {
        const message = `Lease ${name} was not renewed in time; the process was paused, or its event loop blocked`
        logWarning(this.#kube.session, 'leader election', message)
        lost.abort(codedError('ERR_LEADERSHIP_LOST', message))
      }
      return !lost.signal.aborted
    }
    const hold = async (leading: AbortSignal): Promise<void> => {
      removeAbortListener()
      const settleCandidacy = settle
      settle = this.transitions.begin()
      settleCandidacy()
      endAttempt()
      const stopFollowing = onAbort(leading, () => lost.abort(leading.reason))
      this.isHeld.set(name, true)
      logger?.info({ lease: name }, 'Acquired the Lease')
      mayRelease = false
      await work({ lost: lost.signal, isValid, settle }).finally(stopFollowing)
      mayRelease = !lost.signal.aborted
      if (mayRelease) logger?.info({ lease: name }, 'Releasing the Lease')
    }
    elector.on('new-leader', (holder) => {
      if (holder && holder !== identity) logger?.info({ lease: name, holder }, 'Another replica holds the Lease')
      onHolder?.(holder)
    })
    this.isHeld.set(name, false)
    try {
      await elector.run(hold, { signal: candidacy.signal })
    } finally {
      removeAbortListener()
      cancelTimer?.()
      settle()
      endAttempt()
      this.#errors.delete(name)
      this.isHeld.set(name, false)
    }
    if (refusal) throw new Error(`Cannot acquire Lease ${name}: ${messageOf(refusal)}`, { cause: refusal })
    return lost.signal.reason
  }

  #createElector(name: string, identity: string, hooks: ElectionHooks): LeaderElector {
    const { namespace = this.#kube.namespace || 'default', ...durations } = this.#settings.leaderElection ?? {}
    const leases = this.#kube.resource<Lease>('coordination.k8s.io/v1', 'leases', { namespace })
    const options = { ...durations, name, identity, releaseOnCancel: true, [ELECTION_HOOKS]: hooks }
    return new LeaderElector(leases, options)
  }
}
