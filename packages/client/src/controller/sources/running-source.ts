import { isNotFound } from '../../api/kube-error.ts'
import { type Informer, internalsOf } from '../../cache/informer.ts'
import { isPermanent } from '../../failures/classify.ts'
import { abortable } from '../../lib/deadline.ts'
import { messageOf } from '../../lib/platform.ts'
import { logWarning } from '../../lib/warnings.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { Backoff } from '../../failures/backoff.ts'
import type { ControllerRunOptions } from '../options.ts'
import { type ControllerSource, type Source, describeSource } from '../source.ts'
import { NEEDS_RESTART, type Problem, UNHEALTHY, publicReason } from '../supervision.ts'
import { WatchMonitor } from './watch-monitor.ts'

interface RunningSourceOptions {
  /** If set, an external manager starts the source, waits for it and reports its failures. */
  readonly waitForSource: ControllerRunOptions['waitForSource']
  /** Whether the resource may be missing from the cluster. */
  isOptional(): boolean
  onMissed(object: KubeObject): void
  /**
   * Reports a failure. Without an `error` listener, `warning` is logged. Omit `warning` if the informer already logs
   * the failure.
   */
  onError(error: unknown, warning?: string): void
}

const MISSING_REMEDY = '; install its CRD, or make the source "optional"'
const RETRY_MS = 200
/** Warn only after this many failed waits. One failure is routine, such as when the server's versions go back. */
const WARN_AT_FAILURES = 3

/**
 * Manages one source while a controller runs, and reports its failures. A failure blocks reconciles only if they could
 * otherwise read a stale store.
 */
export class RunningSource {
  readonly source: Source
  hasSynced = false
  readonly #options: RunningSourceOptions
  readonly #removed = new AbortController()
  readonly #disposers: (() => void)[] = []
  readonly #required = new Set<WatchMonitor>()
  /** The per-namespace watches of a view with a `namespaceSelector`. If one fails, the others keep working. */
  readonly #members = new Set<WatchMonitor>()
  #stop: (() => void) | undefined
  #isWaitRefused = false

  constructor(source: Source, options: RunningSourceOptions) {
    this.source = source
    this.#options = options
    this.#disposers.push(source.followInformers((informer, isMember) => this.#follow(informer, isMember)))
  }

  /** Starts the source. Resolves once it has loaded, or once an optional source is found to be unavailable. */
  async start(): Promise<void> {
    const { source } = this
    if (this.#options.waitForSource) await this.waitForSession()
    else {
      this.#stop = source.start?.()
      if (this.#required.size > 0) await this.#whenInformersSynced()
      else await (source.whenSynced?.(this.#removed.signal) ?? this.waitForSession())
    }
    this.hasSynced = true
  }

  /** Cancels waits and stops reporting errors. The source runs until {@link stop}, as reconciles may still read it. */
  remove(): void {
    this.#removed.abort()
  }

  stop(): void {
    this.remove()
    for (const dispose of this.#disposers.splice(0)) dispose()
    this.#stop?.()
  }

  /** Whether every required watch has opened, apart from those of a missing optional resource. */
  get isWatching(): boolean {
    return [...this.#required].every((monitor) => this.#hasOpened(monitor))
  }

  async whenWatching(signal: AbortSignal): Promise<void> {
    const forever = (ended: AbortSignal): Promise<void> => abortable(new Promise(() => {}), ended)
    for (const monitor of this.#required) await monitor.waitUnless(() => this.#hasOpened(monitor), forever, signal)
  }

  problems(): Problem[] {
    const { original } = this.source
    if (this.source.isStopped()) return [{ message: stoppedMessage(original), fails: NEEDS_RESTART }]
    return [...this.#required, ...this.#members]
      .filter((monitor) => monitor.failure !== undefined && !this.#isExpected(monitor.failure))
      .map((monitor) => ({
        message: `the watch of ${describeSource(monitor.informer)} fails${publicReason(monitor.failure)}${isNotFound(monitor.failure) ? MISSING_REMEDY : ''}`,
        fails: this.#required.has(monitor) ? UNHEALTHY : [],
        cause: monitor.failure,
        retry: () => monitor.informer.retryNow(),
      }))
  }

  /**
   * Resolves once the source reflects the session's writes. A failed wait is retried, because a reconcile that reads
   * stale data could repeat those writes.
   */
  async waitForSession(): Promise<void> {
    const { signal } = this.#removed
    const { resource } = this.source.original
    const { session } = resource.client
    const backoff = new Backoff({ initialMs: RETRY_MS }, { clock: session.options.clock })
    for (let failures = 1; !signal.aborted; failures++) {
      try {
        await this.#waitOnce(signal)
        this.#isWaitRefused = false
        return
      } catch (error) {
        if (this.source.isStopped() || signal.aborted) return
        if (this.hasSynced && isPermanent(error) && (this.source.hasFallback || isNotFound(error)))
          return this.#onWaitRefused(error)
        if (failures === WARN_AT_FAILURES) {
          logWarning(
            session,
            'controller source',
            `a Controller is delayed because its wait for ${resource.name} (${resource.apiVersion}) keeps failing: ${messageOf(error)}`,
          )
        }
        await backoff.wait(error, signal).catch(() => {})
      }
    }
  }

  /** Resolves once the source reflects every client's writes so far. */
  waitForServer(signal: AbortSignal | undefined): Promise<void> {
    if (this.#required.size === 0 || this.source.isStopped()) return this.source.original.waitForServer({ signal })
    return this.#waitForInformers(
      (informer, ended) => informer.waitForServer({ signal: ended }),
      (monitor) => this.#canSkipWait(monitor),
      signal,
    )
  }

  async #whenInformersSynced(): Promise<void> {
    const mayFail = (monitor: WatchMonitor): boolean => this.#members.has(monitor) || this.#options.isOptional()
    try {
      await this.#waitForInformers(
        (informer, signal) => informer.whenSynced({ signal }),
        (monitor) => mayFail(monitor) && this.#canSkipWait(monitor),
        this.#removed.signal,
      )
    } catch (error) {
      // For a cache view, an error means that the cache was closed. That is reported elsewhere, so ignore it.
      if (!this.source.hasFallback) throw error
    }
  }

  async #waitOnce(signal: AbortSignal): Promise<void> {
    const { original } = this.source
    if (this.#options.waitForSource) return this.#options.waitForSource(original)
    if (this.#required.size === 0) return original.waitForSession({ signal })
    await this.#waitForInformers(
      (informer, ended) => informer.waitForSession({ signal: ended }),
      (monitor) => this.#canSkipWait(monitor),
      signal,
    )
  }

  async #waitForInformers(
    wait: (informer: Informer, signal: AbortSignal) => Promise<void>,
    canSkip: (monitor: WatchMonitor) => boolean,
    signal: AbortSignal | undefined,
  ): Promise<void> {
    const waitFor = (monitor: WatchMonitor): Promise<void> =>
      monitor.waitUnless(
        () => canSkip(monitor),
        (ended) => wait(monitor.informer, ended),
        signal,
      )
    await Promise.all([...this.#required].map(waitFor))
    // Wait for the per-namespace informers second, because they are known only once the namespaces have loaded.
    if (this.#members.size > 0) await Promise.all([...this.#members].map(waitFor))
  }

  /** Whether a wait may skip a failing watch, because reads fall back to the server or the resource does not exist. */
  #canSkipWait({ failure }: WatchMonitor): boolean {
    return failure !== undefined && (this.source.hasFallback || isNotFound(failure))
  }

  #hasOpened(monitor: WatchMonitor): boolean {
    return monitor.informer.connection === 'live' || this.#isExpected(monitor.failure)
  }

  #isExpected(error: unknown): boolean {
    return this.#options.isOptional() && isNotFound(error)
  }

  /**
   * Reports, once, that the server refused a request to check the source's freshness. Reconciles continue, but any read
   * that needs the same request fails.
   */
  #onWaitRefused(error: unknown): void {
    if (this.#isWaitRefused || this.#isExpected(error)) return
    this.#isWaitRefused = true
    this.#report(error, `a request for ${describeSource(this.source.original)} was refused: ${messageOf(error)}`)
  }

  #follow(informer: Informer, isMember: boolean): () => void {
    const disposers = [internalsOf(informer).freshness.onMissed(this.#options.onMissed)]
    if (!this.#options.waitForSource) disposers.push(this.#monitor(informer, isMember ? this.#members : this.#required))
    return () => {
      for (const dispose of disposers) dispose()
    }
  }

  #monitor(informer: Informer, monitors: Set<WatchMonitor>): () => void {
    const monitor = new WatchMonitor(informer, {
      isExpected: (error) => this.#isExpected(error),
      onFailure: (error) => this.#report(error),
    })
    const onConnection = (): void => {
      if (informer.connection !== 'stopped' || !this.#required.has(monitor)) return
      const message = stoppedMessage(this.source.original)
      // Delay the report by a microtask. A program can then stop the source and abort the controller without an error.
      void Promise.resolve().then(() => this.#report(new Error(message), message))
    }
    monitors.add(monitor)
    informer.on('connection', onConnection)
    return () => {
      informer.off('connection', onConnection)
      monitors.delete(monitor)
      monitor.dispose()
    }
  }

  #report(error: unknown, warning?: string): void {
    if (!this.#removed.signal.aborted) this.#options.onError(error, warning)
  }
}

function stoppedMessage(source: ControllerSource): string {
  return `the source of ${describeSource(source)} has stopped; stop the controller before its cache or informer`
}
