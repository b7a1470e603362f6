import { monotonicNow, pause, yieldMacrotask } from '@freshread/core/apiserver'
import type { ContainerEvents } from './container-types.ts'
import { runHandler, type Probe } from './handlers.ts'
import type { ContainerInstance } from './runtime/container-instance.ts'
import { withTimeout } from './runtime/signals.ts'
import type { Sandbox } from './sandbox.ts'

type ProbeKind = 'Startup' | 'Readiness' | 'Liveness'

/** Runs the lifecycle hooks and probes of one container instance, and stops it gracefully. */
export class ContainerSupervisor {
  readonly instance: ContainerInstance
  readonly #sandbox: Sandbox
  readonly #events: ContainerEvents
  #firstTurn: Promise<void> | undefined
  #isStarted: boolean
  #passesReadiness: boolean
  #probeFailure: string | undefined
  /** The monotonic time at which the grace period ends and the container is killed. */
  #killAt = Infinity

  /**
   * @param reported the last reported status, if the container was already running before a restore or load. The
   * container then stays started and ready without passing its probes first
   */
  constructor(
    instance: ContainerInstance,
    sandbox: Sandbox,
    events: ContainerEvents,
    reported: { started?: boolean; ready?: boolean } = {},
  ) {
    const { startupProbe, readinessProbe, livenessProbe, lifecycle, command, args } = instance.spec
    const mayFailToStart = Boolean(instance.host.image.run ?? command ?? args ?? startupProbe ?? lifecycle?.postStart)
    this.instance = instance
    this.#sandbox = sandbox
    this.#events = events
    this.#isStarted = reported.started || !mayFailToStart
    this.#passesReadiness = reported.ready || !readinessProbe
    if (!mayFailToStart && !readinessProbe && !livenessProbe) return
    this.#firstTurn = this.#runFirstTurn()
    void this.#firstTurn.then(() => this.#supervise())
  }

  /** Resolves after the container's first turn of the event loop. Undefined if there is no such turn to wait for. */
  get firstTurn(): Promise<void> | undefined {
    return this.#firstTurn
  }

  get isStarted(): boolean {
    return this.#isStarted
  }

  /** The message of the last startup or readiness probe, if it failed. */
  get probeFailure(): string | undefined {
    return this.#probeFailure
  }

  get isReady(): boolean {
    return this.#isStarted && this.#passesReadiness && this.#isActive
  }

  /**
   * Runs the preStop hook, sends SIGTERM, and kills the container at `deadline`. A later call can only move the
   * deadline earlier.
   */
  stop(message: string, deadline: number = this.#deadlineAfter()): void {
    const { host, exited } = this.instance
    if (deadline >= this.#killAt || exited.aborted) return
    if (this.#isActive) {
      this.#events.normal('Killing', message)
      void this.#runHook('preStop').then(() => this.instance.terminate())
    }
    this.#killAt = deadline
    void pause(host.clock, deadline - monotonicNow(host.clock), exited).then(() => this.instance.kill())
    this.#sandbox.requestSync()
  }

  get #isActive(): boolean {
    return this.#killAt === Infinity && !this.instance.exit
  }

  #deadlineAfter(graceSeconds = this.#sandbox.pod.spec.terminationGracePeriodSeconds ?? 30): number {
    return monotonicNow(this.instance.host.clock) + graceSeconds * 1000
  }

  /**
   * Yields, so that the main process runs until it first waits. The first probe then sees the process's files and
   * ports. Also, a container that crashes at once is never reported as ready, so it cannot advance a rollout.
   */
  async #runFirstTurn(): Promise<void> {
    const { host, spec } = this.instance
    await host.track(yieldMacrotask())
    this.#firstTurn = undefined
    if (this.#isActive && !spec.lifecycle?.postStart && !spec.startupProbe) this.#isStarted = true
  }

  async #supervise(): Promise<void> {
    const { startupProbe, readinessProbe, livenessProbe } = this.instance.spec
    if (!this.#isActive) return
    if (!(await this.#runHook('postStart'))) return this.stop('FailedPostStartHook')
    if (startupProbe && !this.#isStarted) {
      const { value: hasStarted } = await this.#results('Startup', startupProbe).next()
      if (!hasStarted) return this.#restart('startup', startupProbe)
    }
    this.#isStarted = true
    this.#sandbox.requestSync()
    if (readinessProbe) void this.#watchReadiness(readinessProbe)
    if (!livenessProbe) return
    for await (const isAlive of this.#results('Liveness', livenessProbe)) {
      if (!isAlive) return this.#restart('liveness', livenessProbe)
    }
  }

  async #watchReadiness(probe: Probe): Promise<void> {
    for await (const passes of this.#results('Readiness', probe)) {
      if (passes !== this.#passesReadiness) this.#sandbox.requestSync()
      this.#passesReadiness = passes
    }
  }

  #restart(kind: string, probe: Probe): void {
    if (!this.#isActive) return
    const outcome = this.#sandbox.pod.spec.restartPolicy === 'Never' ? '' : ', will be restarted'
    this.stop(
      `Container ${this.instance.spec.name} failed ${kind} probe${outcome}`,
      this.#deadlineAfter(probe.terminationGracePeriodSeconds),
    )
  }

  /**
   * Probes periodically until the container stops, and yields whether the probe passed. A result is yielded only after
   * `successThreshold` consecutive successes or `failureThreshold` consecutive failures.
   */
  async *#results(kind: ProbeKind, probe: Probe): AsyncGenerator<boolean, void> {
    const {
      initialDelaySeconds = 0,
      periodSeconds = 10,
      timeoutSeconds = 1,
      successThreshold = 1,
      failureThreshold = 3,
    } = probe
    const {
      host: { clock, ports, startedAt },
      exited,
    } = this.instance
    let streak = { passed: false, length: 0 }
    await pause(clock, startedAt + initialDelaySeconds * 1000 - clock.now(), exited)
    while (this.#isActive) {
      const result = await withTimeout(clock, timeoutSeconds * 1000, exited, (signal) =>
        runHandler(probe, this.instance, { kind: 'probe', pod: this.#sandbox.pod, signal }),
      )
      if (!this.#isActive) return
      const passed = typeof result === 'string'
      const failure = passed ? undefined : `${kind} probe failed: ${result.failure}`
      if (failure) this.#events.warning('Unhealthy', failure)
      if (kind !== 'Liveness') this.#probeFailure = failure
      streak = { passed, length: passed === streak.passed ? streak.length + 1 : 1 }
      const isDecided = streak.length >= (passed ? successThreshold : failureThreshold)
      if (isDecided) yield passed
      // `unhandled` means that the probed port or command is not simulated. The result stays the same until the pod
      // opens a port. Wait for a port instead of polling, so that thousands of idle pods need no timers.
      await (isDecided && result === 'unhandled' ? ports.nextOpen(exited) : pause(clock, periodSeconds * 1000, exited))
    }
  }

  /** Runs a lifecycle hook, if the container has one. Returns false and records an Event if the hook fails. */
  async #runHook(name: 'postStart' | 'preStop'): Promise<boolean> {
    const { spec, exited } = this.instance
    const hook = spec.lifecycle?.[name]
    if (!hook) return true
    const result = await runHandler(hook, this.instance, { kind: 'hook', pod: this.#sandbox.pod, signal: exited })
    // As with a real kubelet, an HTTP hook succeeds whatever the response's status code. The hook fails only if strict
    // mode is on and the hook's target is not simulated.
    if (typeof result === 'string' || (hook.httpGet && !result.isRefused) || exited.aborted) return true
    const label = name === 'postStart' ? 'PostStartHook' : 'PreStopHook'
    this.#events.warning(`Failed${label}`, `${label} failed`)
    return false
  }
}
