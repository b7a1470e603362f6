import type { KubeClient } from '../api/kube-client.ts'
import { KubeCache } from '../cache/views/kube-cache.ts'
import { isCausedByAbort } from '../controller/election/leader-election.ts'
import { type Problem, SUPERVISE, type SupervisedRun, type Supervision } from '../controller/supervision.ts'
import { delay, startTimer, systemClock } from '../lib/clock.ts'
import { abortable, withDeadline } from '../lib/deadline.ts'
import { problemsOf } from './controller-health.ts'
import { DeniedKeys } from './denied-keys.ts'
import { Elections } from './elections.ts'
import { lead } from './leadership.ts'
import { controllerLog, logFailure } from './logging.ts'
import type { OperatorMetrics } from './metrics.ts'
import { type OperatorSettings, type WebhookSettings, nameControllers } from './options.ts'
import { pollMissingPermissions } from './permission-rechecks.ts'
import { ProbeCallbacks } from './probe-callbacks.ts'
import { serveProbes } from './probe-server.ts'
import { checkStoredVersions } from './stored-versions.ts'
import { OtherReleases } from './other-releases.ts'
import { WebhookServer } from './webhook-server.ts'
import { Workload } from './workload.ts'

const CONTROLLER_DEFAULTS: Supervision['defaults'] = {
  timeoutMs: 5 * 60_000,
  retriesPerSecond: 10,
  resyncMs: 10 * 3_600_000,
}

/** One replica of an operator: it opens the ports, syncs the controllers, joins the election, and shuts down. */
export class Operator {
  readonly #settings: OperatorSettings
  readonly #kube: KubeClient
  readonly #cache = new KubeCache()
  readonly #elections: Elections
  readonly #workload: Workload
  readonly #shutdown = new AbortController()
  /** Ends the controllers' runs, after their work has been drained. */
  readonly #runsEnded = new AbortController()
  readonly #runs = new Map<string, SupervisedRun>()
  readonly #problemsOfControllers: (() => Problem[])[] = []
  /** The first error that ended the operator. */
  #failure: { readonly error: unknown } | undefined
  #otherReleases: { stop(): void } | undefined
  #hasSynced = false
  /** The `controllers` function has not returned within `syncTimeoutMs`. */
  #isStartStuck = false

  constructor(settings: OperatorSettings, kube: KubeClient) {
    const { shards = 1, gracePeriodMs } = settings
    this.#settings = settings
    this.#kube = kube
    this.#elections = new Elections(kube, settings)
    this.#workload = new Workload({
      kube,
      shards,
      gracePeriodMs,
      runs: this.#runs,
      rounds: this.#elections.rounds,
      shutdown: this.#shutdown.signal,
      leaderWork: (signal) => this.#runLeaderWork(signal),
    })
  }

  /** Begins a graceful shutdown. */
  stop(): void {
    if (!this.#shutdown.signal.aborted) this.#settings.logger?.info({}, 'Shutting down')
    this.#shutdown.abort()
  }

  async run(): Promise<void> {
    const { port } = this.#settings
    const metrics = port === undefined ? undefined : await this.#createMetrics()
    const settle = this.#elections.transitions.begin()
    let closeServer: (() => Promise<void>) | undefined
    let webhookServer: WebhookServer | undefined
    try {
      // Open the webhook port before the probes, so that a replica that looks ready can serve webhooks.
      if (this.#settings.webhookServer) webhookServer = await this.#serveWebhooks(this.#settings.webhookServer, metrics)
      if (metrics) closeServer = await this.#serveProbes(port!, metrics)
      await this.#startControllers(metrics)
      void checkStoredVersions(this.#kube, this.#settings.webhooks ?? [], this.#shutdown.signal)
      if (metrics) void pollMissingPermissions(this.#kube, () => this.#problems(), this.#shutdown.signal)
      await this.#waitForSync()
      const leading = this.#lead()
      settle()
      const loss = await leading
      if (loss) this.#fail(loss)
    } catch (error) {
      if (error !== this.#shutdown.signal.reason) this.#fail(error)
    }
    settle()
    this.#runsEnded.abort()
    // Do not wait for a reconcile that ignores its signal. It has already failed the operator, and may never end.
    const runs = [...this.#runs.values()].filter((run) => run.active().length === 0)
    await Promise.allSettled(runs.map(({ ended }) => ended))
    // Close the webhook server before the cache, which a webhook may read.
    await webhookServer?.close(this.#failure !== undefined)
    this.#otherReleases?.stop()
    await this.#cache.close()
    await closeServer?.()
    metrics?.close()
    if (this.#failure) throw this.#failure.error
  }

  #lead(): Promise<unknown> {
    const shutdown = this.#shutdown.signal
    const hasOnlyWebhooks = this.#runs.size === 0 && !this.#settings.onLeader
    if (hasOnlyWebhooks) return delay(systemClock, Infinity, shutdown)
    return lead({
      settings: this.#settings,
      kube: this.#kube,
      elections: this.#elections,
      workload: this.#workload,
      shutdown,
      onFailure: (error) => this.#fail(error),
    })
  }

  #fail(error: unknown): void {
    this.#failure ??= { error }
    this.stop()
  }

  /** Imports the metrics on demand, because most programs import this entry point only for `connect()`. */
  async #createMetrics(): Promise<OperatorMetrics> {
    const { OperatorMetrics } = await import('./metrics.ts')
    return new OperatorMetrics({
      kube: this.#kube,
      cache: this.#cache,
      runs: this.#runs,
      leases: this.#elections.isHeld,
    })
  }

  async #serveWebhooks(settings: WebhookSettings, metrics: OperatorMetrics | undefined): Promise<WebhookServer> {
    const { logger, gracePeriodMs } = this.#settings
    const { session } = this.#kube
    const { clock } = session.options
    const shutdown = this.#shutdown.signal
    shutdown.throwIfAborted()
    const observer = metrics?.observerOfWebhooks(settings.webhooks.keys())
    const otherReleases = new OtherReleases(this.#settings, this.#kube)
    this.#otherReleases = otherReleases
    const fallback = otherReleases.webhookAt.bind(otherReleases)
    const server = new WebhookServer({
      ...settings,
      gracePeriodMs,
      shutdown,
      clock,
      logger,
      observer,
      session,
      fallback,
    })
    await server.listen()
    return server
  }

  #serveProbes(port: number, metrics: OperatorMetrics): Promise<() => Promise<void>> {
    const { host, logger } = this.#settings
    const callbacks = new ProbeCallbacks({
      ...this.#settings,
      // The kubelet and Prometheus wait in real time, whatever the session's clock.
      clock: systemClock,
      onFailure: (message, error) => logFailure(logger, this.#kube.session, message, error),
    })
    return serveProbes({ port, host, logger, metrics, callbacks, problems: () => this.#problemsForProbes() })
  }

  async #startControllers(metrics: OperatorMetrics | undefined): Promise<void> {
    const { signal } = this.#shutdown
    signal.throwIfAborted()
    const created = Promise.resolve(this.#settings.controllers({ kube: this.#kube, cache: this.#cache }))
    const admit = (key: string): AbortSignal | undefined => this.#workload.admit(key)
    const isOurs = (key: string): boolean => admit(key) !== undefined
    const transitions = (): Promise<void>[] => this.#elections.transitions.pending()
    const { syncTimeoutMs } = this.#settings
    const cancelTimer = startTimer(this.#kube.session.options.clock, () => (this.#isStartStuck = true), syncTimeoutMs)
    const controllers = await abortable(created, signal).finally(cancelTimer)
    this.#isStartStuck = false
    for (const [name, controller] of nameControllers(controllers, this.#settings.webhookServer !== undefined)) {
      const observer = metrics?.observerOf(name)
      const log = controllerLog(name, this.#settings.logger)
      const supervision = { defaults: CONTROLLER_DEFAULTS, observer, log, shutdown: signal, admit, transitions }
      const run = controller[SUPERVISE](supervision, this.#runsEnded.signal)
      // Only the probes use `DeniedKeys`. Probes and metrics share a server, so without `metrics` there are no probes.
      const deniedKeys = metrics && new DeniedKeys({ controller, kube: this.#kube, isOurs })
      run.ended.catch((error: unknown) => this.#fail(error))
      this.#runs.set(name, run)
      this.#problemsOfControllers.push(() => problemsOf({ name, run, deniedKeys }, this.#kube))
    }
  }

  async #waitForSync(): Promise<void> {
    const runs = [...this.#runs.values()]
    const { syncTimeoutMs: timeoutMs } = this.#settings
    const limits = { signal: this.#shutdown.signal, timeoutMs }
    let problems: Problem[] = []
    const describe = (): string => {
      problems = this.#problemsOfControllers.flatMap((list) => list())
      const loading = new Set(runs.flatMap((run) => run.loadingSources()))
      const reasons = problems.map(({ message }) => message).join('; ') || 'raise "syncTimeoutMs" if it is large'
      return `${[...loading].join(', ')} to sync: ${reasons}`
    }
    const wait = (signal: AbortSignal | undefined): Promise<unknown> =>
      Promise.all(runs.map((run) => run.whenWatching(signal!)))
    try {
      await withDeadline(this.#kube.session.options.clock, limits, wait, describe)
    } catch (error) {
      throw problems[0]?.cause ? Object.assign(error as Error, { cause: problems[0].cause }) : error
    }
    this.#hasSynced = true
    this.#settings.logger?.info({ controllers: [...this.#runs.keys()] }, 'The sources have synced')
  }

  async #runLeaderWork(signal: AbortSignal): Promise<void> {
    try {
      await this.#settings.onLeader?.(signal, { kube: this.#kube, cache: this.#cache })
    } catch (error) {
      if (!isCausedByAbort(error, signal)) this.#fail(error)
    }
  }

  #problems(): Problem[] {
    const problems = [
      ...this.#problemsOfControllers.flatMap((list) => list()),
      ...this.#elections.problems(),
      ...this.#workload.problems(),
    ]
    if (this.#isStartStuck) problems.push({ message: 'the "controllers" function hangs', fails: ['livez'] })
    if (!this.#hasSynced && !this.#shutdown.signal.aborted) {
      problems.push({ message: 'the sources have not synced yet', fails: ['readyz'] })
    }
    return problems
  }

  #problemsForProbes(): Problem[] {
    // An operator with webhooks stays ready despite problems. A failing watch may need a conversion webhook to recover,
    // and the API server calls webhooks only on ready pods.
    const problems = this.#settings.webhookServer ? this.#problems().map(withoutReadiness) : this.#problems()
    if (this.#shutdown.signal.aborted) problems.push({ message: 'shutting down', fails: ['readyz'] })
    return problems
  }
}

function withoutReadiness(problem: Problem): Problem {
  return { ...problem, fails: problem.fails.filter((probe) => probe !== 'readyz') }
}
