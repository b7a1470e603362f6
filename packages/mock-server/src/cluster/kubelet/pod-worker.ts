import { isConditionTrue } from '@freshread/client'
import { monotonicNow } from '@freshread/core/apiserver'
import type { Countdown } from '../delays.ts'
import { isPodTerminal, type Pod } from '../framework/objects.ts'
import type { ContainerRole, Obstacle } from './container-types.ts'
import { ContainerWorker } from './container-worker.ts'
import { isSkipped } from './main-process.ts'
import { PodClaims } from './pod-claims.ts'
import { buildPodStatus, type PodPhase } from './pod-status.ts'
import { PodVolumes } from './pod-volumes.ts'
import type { Sandbox } from './sandbox.ts'
import { loadShell } from './start-container.ts'

const DEADLINE_EXCEEDED = {
  reason: 'DeadlineExceeded',
  message: 'Pod was active on the node longer than the specified deadline',
}

/** Starts and stops the containers of one pod in order. */
export class PodWorker {
  readonly sandbox: Sandbox
  /** Init containers and sidecars in spec order, followed by the app and ephemeral containers. */
  readonly #containers = new Map<string, ContainerWorker>()
  readonly #volumes: PodVolumes
  readonly #claims: PodClaims
  #startDelay: Countdown | undefined
  #terminationDelay: Countdown | undefined
  #hasVolumes = false
  #isPastDeadline = false
  /**
   * Whether the pod was still active at its last sync. If such a pod now has the phase `Succeeded` or `Failed`, another
   * client has set that phase, so the kubelet must stop the containers.
   */
  #needsTeardown = false
  #killAt = Infinity
  #isKilled = false

  constructor(sandbox: Sandbox) {
    this.sandbox = sandbox
    this.#volumes = new PodVolumes(sandbox)
    this.#claims = new PodClaims(sandbox)
    this.#addContainers()
  }

  container(name: string): ContainerWorker | undefined {
    return this.#containers.get(name)
  }

  get hasRunningContainers(): boolean {
    return [...this.#containers.values()].some(({ isRunning }) => isRunning)
  }

  /** The missing claim, or the failing mount or probe, that blocks the pod, if any. The pod's status does not include these failures. */
  get obstacle(): Obstacle | undefined {
    if (this.#claims.error) return { reason: 'FailedPrepareDynamicResources', message: this.#claims.error }
    if (this.#volumes.error) return { reason: 'FailedMount', message: this.#volumes.error }
    const unhealthy = [...this.#containers.values()].find(({ probeFailure }) => probeFailure)
    return unhealthy && { reason: 'Unhealthy', message: `container "${unhealthy.name}": ${unhealthy.probeFailure}` }
  }

  /** Whether `pod` is this worker's pod, and still has all its containers. `load()` can remove or rename one. */
  canSync(pod: Pod): boolean {
    const isSamePod = pod.metadata.uid === this.sandbox.pod.metadata.uid
    return isSamePod && [...this.#containers.values()].every((container) => container.specIn(pod))
  }

  /** Advances the pod's containers by one state transition, and returns the status to report. */
  async sync(pod: Pod): Promise<Pod['status']> {
    const { context, delays, requestSync } = this.sandbox
    this.sandbox.pod = pod
    if (isPodTerminal(pod)) return this.#syncTerminal(pod)
    if (pod.metadata.deletionTimestamp) {
      this.#terminationDelay ??= delays.begin('termination', requestSync)
      if (!this.#terminationDelay.isOver) return pod.status
    }
    this.#addContainers()
    if (this.#mayStart()) await this.#prepare()
    else this.#hasVolumes = false
    context.signal.throwIfAborted()
    // Nothing would ever stop a container that a killed worker starts.
    if (this.#isKilled) return pod.status
    const containers = [...this.#containers.values()]
    if (this.#hasVolumes) for (const container of containers) container.resume()
    const exited = containers.filter((container) => container.observeExit())
    this.#checkDeadline()
    if (this.#isEnding) this.#stopContainers()
    // Advance one state per sync, so that watchers see each exit before the restart, and ContainerCreating before the
    // first start.
    else if (exited.length > 0) requestSync()
    else if (pod.status.startTime && this.#hasVolumes) this.#startContainers()
    // A real kubelet reports a container without hooks and probes as running, started and ready in one status.
    for (const { firstTurn } of containers) if (firstTurn) await firstTurn
    const phase = this.#phase()
    this.#needsTeardown = phase === 'Pending' || phase === 'Running'
    const status = buildPodStatus(
      this.sandbox,
      containers,
      phase,
      this.#hasVolumes && pod.status.startTime !== undefined,
    )
    return this.#isPastDeadline && phase === 'Failed' ? { ...status, ...DEADLINE_EXCEEDED } : status
  }

  /**
   * Mounts the service account tokens before an exec. At start-up, the kubelet requests tokens only for pods with a
   * command or an image function, so this pod may have no tokens yet.
   */
  async prepareExec(): Promise<void> {
    await this.#volumes.refreshTokens()
    this.#volumes.sync()
  }

  /** Ends all containers without a grace period. */
  kill(): void {
    this.#isKilled = true
    for (const container of this.#containers.values()) container.instance?.kill()
  }

  /**
   * Syncs a pod whose phase is `Succeeded` or `Failed`. If another client has set that phase, this method stops the
   * containers gracefully and keeps the phase (`pkg/kubelet: podWorkers.UpdatePod, generateAPIPodStatus`). If the pod
   * ended by itself, its status stays unchanged.
   */
  #syncTerminal(pod: Pod): Pod['status'] {
    this.#needsTeardown ||= this.hasRunningContainers || isConditionTrue(pod, 'Ready')
    if (!this.#needsTeardown) return pod.status
    const containers = [...this.#containers.values()]
    for (const container of containers) {
      container.adoptReportedExit()
      container.observeExit()
    }
    this.#stopContainers()
    return buildPodStatus(this.sandbox, containers, pod.status.phase as PodPhase, false)
  }

  #withRole(...roles: readonly ContainerRole[]): ContainerWorker[] {
    return [...this.#containers.values()].filter(({ role }) => roles.includes(role))
  }

  #addContainers(): void {
    const { initContainers = [], containers, ephemeralContainers = [] } = this.sandbox.pod.spec
    const add = (name: string, role: ContainerRole): void => {
      if (!this.#containers.has(name))
        this.#containers.set(name, new ContainerWorker(name, role, this.sandbox, this.#volumes))
    }
    for (const { name, restartPolicy } of initContainers) add(name, restartPolicy === 'Always' ? 'sidecar' : 'init')
    for (const { name } of containers) add(name, 'app')
    for (const { name } of ephemeralContainers) add(name, 'ephemeral')
  }

  /**
   * Whether the pod's containers may start. The first start waits for the `delays.start` option. If a test has called
   * `holdPods()` for this pod, it also waits for `releasePods()`.
   */
  #mayStart(): boolean {
    const { delays, holds, pod, requestSync } = this.sandbox
    if ([...this.#containers.values()].some(({ hasRun }) => hasRun)) return true
    this.#startDelay ??= delays.begin('start', requestSync)
    return this.#startDelay.isOver && !holds.isHeld(pod)
  }

  /**
   * Sets up the pod's volumes. It also loads the shell if a container has a command, and requests service account
   * tokens if a container has a command or an image function.
   */
  async #prepare(): Promise<void> {
    const { context, images, pod, requestSync } = this.sandbox
    if (pod.metadata.deletionTimestamp && this.#hasVolumes) return
    if (pod.spec.resourceClaims && !(await this.#claims.sync())) return
    const specs = [...this.#containers.values()]
      .map(({ spec }) => spec)
      .filter((spec) => !isSkipped(this.sandbox, spec))
    const hasCommand = specs.some(({ command, args }) => command ?? args)
    const hasFunction = specs.some(({ image = '' }) => images.find(image).run)
    if (hasCommand) await loadShell()
    if (hasCommand || hasFunction) {
      const refreshAt = await this.#volumes.refreshTokens()
      if (hasFunction) requestSync(refreshAt - monotonicNow(context.clock))
    }
    this.#hasVolumes = this.#volumes.sync()
  }

  #checkDeadline(): void {
    const { context, pod, events, requestSync } = this.sandbox
    const { activeDeadlineSeconds } = pod.spec
    if (!activeDeadlineSeconds || !pod.status.startTime || this.#isEnding) return
    const remaining = Date.parse(pod.status.startTime) + activeDeadlineSeconds * 1000 - context.clock.now()
    if (remaining > 0) return requestSync(remaining)
    this.#isPastDeadline = true
    events.normal(pod, DEADLINE_EXCEEDED.reason, DEADLINE_EXCEEDED.message)
  }

  get #isInterrupted(): boolean {
    const { pod } = this.sandbox
    return this.#isPastDeadline || pod.metadata.deletionTimestamp !== undefined || isPodTerminal(pod)
  }

  get #isEnding(): boolean {
    return (
      this.#isInterrupted ||
      this.#withRole('app').every(({ isFinished }) => isFinished) ||
      this.#withRole('init').some(({ isFinished, hasSucceeded }) => isFinished && !hasSucceeded)
    )
  }

  #startContainers(): void {
    for (const container of this.#withRole('ephemeral')) container.ensureRunning()
    const ordered = this.#withRole('init', 'sidecar', 'app')
    const reached = ordered.findLastIndex(({ hasRun }) => hasRun)
    for (const [index, container] of ordered.entries()) {
      container.ensureRunning()
      // Do not wait for a container if a later one has already run. A sidecar that crashes after start-up therefore
      // does not block the containers after it.
      if (index < reached || container.role === 'app') continue
      if (!(container.role === 'init' ? container.hasSucceeded : container.isStarted)) return
    }
  }

  #stopContainers(): void {
    const { context, pod } = this.sandbox
    const graceSeconds = pod.metadata.deletionGracePeriodSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 30
    this.#killAt = Math.min(this.#killAt, monotonicNow(context.clock) + graceSeconds * 1000)
    if (this.#isInterrupted) for (const container of this.#containers.values()) container.abandon()
    // Do not send SIGTERM to a deleted pod's containers while its status still says Ready. This sync reports the pod as
    // not ready, and the next sync stops the containers.
    if (pod.metadata.deletionTimestamp && isConditionTrue(pod, 'Ready')) return
    const main = this.#withRole('init', 'app', 'ephemeral').filter(({ isRunning }) => isRunning)
    const sidecars = this.#withRole('sidecar').filter(({ isRunning }) => isRunning)
    for (const container of main.length > 0 ? main : sidecars.slice(-1)) container.stop(this.#killAt)
  }

  #phase(): PodPhase {
    const apps = this.#withRole('app')
    if (this.#isEnding && !this.hasRunningContainers) {
      return !this.#isPastDeadline && apps.every(({ hasSucceeded }) => hasSucceeded) ? 'Succeeded' : 'Failed'
    }
    if (this.#isInterrupted) return this.sandbox.pod.status.phase === 'Running' ? 'Running' : 'Pending'
    return apps.every(({ hasRun }) => hasRun) ? 'Running' : 'Pending'
  }
}
