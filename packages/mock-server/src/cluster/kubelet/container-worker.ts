import { bytesToHex } from '@noble/hashes/utils.js'
import { deepEqual, messageOf, monotonicNow, onAbort } from '@freshread/core/apiserver'
import { sha256 } from '@noble/hashes/sha2.js'
import { formatTime } from '../../lib/format-time.ts'
import type { Container, Pod } from '../framework/objects.ts'
import { Backoff, formatDelay } from './backoff.ts'
import { ContainerSupervisor } from './container-supervisor.ts'
import type { ContainerEvents, ContainerRole, ContainerState, ContainerStatus, Waiting } from './container-types.ts'
import { ImagePuller } from './image-puller.ts'
import { repositoryOf } from './images.ts'
import type { PodVolumes } from './pod-volumes.ts'
import { toBytes } from './runtime/bytes.ts'
import type { ContainerInstance } from './runtime/container-instance.ts'
import type { LogBuffer } from './runtime/log-buffer.ts'
import { EXIT_KILLED, EXIT_TERMINATED } from './runtime/signals.ts'
import { formatPod, type Sandbox } from './sandbox.ts'
import { startContainer } from './start-container.ts'

const SPEC_FIELDS = {
  init: 'initContainers',
  sidecar: 'initContainers',
  app: 'containers',
  ephemeral: 'ephemeralContainers',
} as const

const NEVER_STARTED: ContainerState = {
  terminated: {
    exitCode: EXIT_KILLED,
    reason: 'ContainerStatusUnknown',
    message: 'The container could not be located when the pod was terminated',
  },
}

const COMPLETED = { exitCode: 0, reason: 'Completed' }

/** The state machine of one container across its restarts: waiting, running, terminated. */
export class ContainerWorker {
  readonly name: string
  readonly role: ContainerRole
  readonly #sandbox: Sandbox
  readonly #volumes: PodVolumes
  readonly #events: ContainerEvents
  readonly #puller: ImagePuller
  /** The logs of the container's current and previous runs, by container ID. */
  readonly #logs = new Map<string, LogBuffer>()
  /** The container's status, without the fields that `status()` computes. */
  readonly #status: ContainerStatus & { state: ContainerState; lastState: ContainerState }
  #backoff: Backoff
  #supervisor: ContainerSupervisor | undefined
  /** The monotonic time at which the last instance exited. */
  #finishedAt: number
  /**
   * Whether the last instance was stopped because an in-place resize requires a restart. If so, the container restarts
   * whatever its restart policy.
   */
  #isResizing = false
  /** The `spec.image` with which the last instance was started. */
  #startedImage: string | undefined
  /** The last value that the container function passed to `setReady`. */
  #declaredReadiness = { isReady: true }

  /**
   * If the pod's status already has an entry for this container, the worker starts from that state and restart count.
   */
  constructor(name: string, role: ContainerRole, sandbox: Sandbox, volumes: PodVolumes) {
    this.name = name
    this.role = role
    this.#sandbox = sandbox
    this.#volumes = volumes
    const fieldPath = `spec.${SPEC_FIELDS[role]}{${name}}`
    this.#events = {
      normal: (reason, message) => sandbox.events.normal(sandbox.pod, reason, message, fieldPath),
      warning: (reason, message) => sandbox.events.warning(sandbox.pod, reason, message, fieldPath),
    }
    this.#puller = new ImagePuller(sandbox, this.#events)
    const waiting = { reason: sandbox.pod.spec.initContainers?.length ? 'PodInitializing' : 'ContainerCreating' }
    this.#startedImage = this.spec.image
    this.#status = {
      name,
      state: { waiting },
      lastState: {},
      ready: false,
      restartCount: 0,
      image: this.spec.image ?? '',
      imageID: '',
      ...this.#reportedStatus,
    }
    this.#finishedAt = this.#toMonotonic(Date.parse(this.#lastExit?.finishedAt ?? '') || 0)
    this.#backoff = new Backoff(this.#status.restartCount, this.#finishedAt)
  }

  get spec(): Container {
    return this.specIn(this.#sandbox.pod)!
  }

  specIn(pod: Pod): Container | undefined {
    return pod.spec[SPEC_FIELDS[this.role]]?.find(({ name }) => name === this.name)
  }

  /** The container's current instance, or `undefined` if the container is not running. */
  get instance(): ContainerInstance | undefined {
    const instance = this.#supervisor?.instance
    return instance?.exit ? undefined : instance
  }

  get isRunning(): boolean {
    return this.#status.state.running !== undefined
  }

  get hasRun(): boolean {
    return this.isRunning || this.#lastExit !== undefined
  }

  /** Whether the container runs and has passed its postStart hook and startup probe. */
  get isStarted(): boolean {
    return this.#supervisor?.isStarted ?? false
  }

  /** Set while the container has just been launched, and it is not yet known whether it crashes at once. */
  get firstTurn(): Promise<void> | undefined {
    return this.#supervisor?.firstTurn
  }

  get probeFailure(): string | undefined {
    return this.#supervisor?.probeFailure
  }

  get hasSucceeded(): boolean {
    return this.#status.state.terminated?.exitCode === 0
  }

  /** Whether the container has exited and will not be restarted. */
  get isFinished(): boolean {
    const { terminated } = this.#status.state
    return terminated !== undefined && !this.#shouldRestart(terminated.exitCode)
  }

  logOf(containerID = ''): LogBuffer | undefined {
    return this.#logs.get(containerID)
  }

  /** Moves to the terminated state if the instance has exited. Returns true if the state changed. */
  observeExit(): boolean {
    const instance = this.#supervisor?.instance
    if (!instance?.exit) return false
    const { exit } = instance
    const wasSignalled = exit.exitCode === EXIT_TERMINATED || exit.exitCode === EXIT_KILLED
    const { exitCode, reason } = wasSignalled && this.#isPodSucceeded ? COMPLETED : exit
    const { state, containerID = '' } = this.#status
    const message = instance.terminationMessage()
    this.#status.state = {
      terminated: {
        exitCode,
        reason,
        ...(message && { message }),
        ...state.running,
        finishedAt: formatTime(exit.time),
        containerID,
      },
    }
    this.#finishedAt = this.#toMonotonic(exit.time)
    this.#supervisor = undefined
    // Unless the restart policy is `Always`, the API server may reject a status change from terminated to running. So
    // report the container as waiting while it restarts for a new image or a resize.
    if (this.#isOutdated && !this.isFinished && this.#sandbox.pod.spec.restartPolicy !== 'Always') {
      this.#setState({ waiting: { reason: 'ContainerCreating' } })
    }
    return true
  }

  /** Kills the container if the pod's status already reports it as terminated, so that an exit code set by a test is kept. */
  adoptReportedExit(): void {
    const reported = this.#reportedStatus
    if (!reported?.state?.terminated) return
    this.instance?.kill()
    this.#supervisor = undefined
    Object.assign(this.#status, reported)
  }

  /** After a restore or load, relaunches a container that the pod reports as running. Its status does not change. */
  resume(): void {
    if (this.isRunning && !this.#supervisor) this.#launch(this.#status.restartCount, this.#status)
  }

  /**
   * Starts the container unless it is running, finished or in backoff. Stops a running container whose new image or
   * resources require a restart.
   */
  ensureRunning(): void {
    const hasNewImage = this.spec.image !== this.#startedImage
    if (hasNewImage) {
      this.#backoff = new Backoff()
      this.#supervisor?.stop(`Container ${this.name} definition changed, will be restarted`)
    } else if (this.instance && resizeNeedsRestart(this.instance.spec, this.spec)) {
      this.#isResizing = true
      this.#backoff = new Backoff()
      this.#supervisor?.stop(`Container ${this.name} resize requires restart`)
    }
    if (this.isRunning || this.isFinished || this.#isInBackoff()) return
    const isImagePresent = this.#status.state.waiting?.reason === 'CreateContainerConfigError' && !hasNewImage
    const waiting = isImagePresent ? undefined : this.#puller.ensureImage(this.spec)
    if (!waiting) this.#start()
    else if (this.#setWaiting(waiting)) this.#puller.report(this.spec, waiting)
  }

  stop(deadline: number): void {
    this.#supervisor?.stop(`Stopping container ${this.name}`, deadline)
  }

  /**
   * Called when the pod is being stopped. If the container is still waiting to start or restart, sets its final
   * terminated state.
   */
  abandon(): void {
    const { state, lastState } = this.#status
    if (state.terminated || this.#supervisor) return
    if (this.#isPodSucceeded) return this.#setState({ terminated: COMPLETED })
    this.#status.state = state.waiting && lastState.terminated ? lastState : NEVER_STARTED
    this.#status.lastState = {}
  }

  status(): ContainerStatus {
    const { resources = {} } = (this.#isResizing && this.instance?.spec) || this.spec
    const isServing =
      this.#supervisor?.isReady === true &&
      this.#declaredReadiness.isReady &&
      !this.#sandbox.pod.metadata.deletionTimestamp
    return {
      ...this.#status,
      ready: this.role === 'init' ? this.hasSucceeded : isServing && this.role !== 'ephemeral',
      started: this.isStarted,
      ...(this.hasRun && { resources }),
      ...(this.hasRun && resources.requests && { allocatedResources: resources.requests }),
    }
  }

  /** The container's entry in the pod's status. */
  get #reportedStatus(): ContainerStatus | undefined {
    const { status } = this.#sandbox.pod
    const { containerStatuses = [], initContainerStatuses = [], ephemeralContainerStatuses = [] } = status
    return [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses].find(
      ({ name }) => name === this.name,
    )
  }

  /**
   * Whether the pod's phase is `Succeeded`. Tests set this phase to simulate finished work, so the stopped containers
   * then report exit code 0. A real kubelet would report the exit code caused by its signal, which the code under test
   * would treat as a failure.
   */
  get #isPodSucceeded(): boolean {
    return this.#sandbox.pod.status.phase === 'Succeeded'
  }

  get #lastExit(): ContainerState['terminated'] {
    return this.#status.state.terminated ?? this.#status.lastState.terminated
  }

  get #isOutdated(): boolean {
    return this.#isResizing || this.spec.image !== this.#startedImage
  }

  #toMonotonic(time: number): number {
    const { clock } = this.#sandbox.context
    return monotonicNow(clock) - (clock.now() - time)
  }

  #shouldRestart(exitCode: number): boolean {
    if (this.role === 'ephemeral' || (this.role === 'init' && exitCode === 0)) return false
    const { restartPolicyRules = [], restartPolicy = this.#sandbox.pod.spec.restartPolicy } = this.spec
    const matchesRule = restartPolicyRules.some(
      ({ exitCodes }) => (exitCodes?.values ?? []).includes(exitCode) === (exitCodes?.operator === 'In'),
    )
    return (
      matchesRule || this.#isOutdated || restartPolicy === 'Always' || (restartPolicy === 'OnFailure' && exitCode !== 0)
    )
  }

  #isInBackoff(): boolean {
    const { context, pod, requestSync } = this.#sandbox
    const delay = this.#backoff.delayAfter(this.#finishedAt)
    const remaining = this.#finishedAt + delay - monotonicNow(context.clock)
    if (delay === 0 || remaining <= 0) return false
    const message = `back-off ${formatDelay(delay)} restarting failed container=${this.name} pod=${formatPod(pod)}`
    if (this.#setWaiting({ reason: 'CrashLoopBackOff', message })) {
      this.#events.warning('BackOff', `Back-off restarting failed container ${this.name} in pod ${formatPod(pod)}`)
    }
    requestSync(remaining)
    return true
  }

  #start(): void {
    const { context, pod } = this.#sandbox
    const { image = '' } = this.spec
    const restartCount = this.#status.restartCount + (this.hasRun ? 1 : 0)
    const containerID = `freshread://${digest(`${pod.metadata.uid}/${this.name}/${restartCount}`)}`
    this.#startedImage = image
    this.#isResizing = false
    if (!this.#launch(restartCount, { containerID })) return
    if (this.hasRun) this.#backoff.recordAttempt(monotonicNow(context.clock))
    this.#setState({ running: { startedAt: formatTime(context.clock.now()) } })
    const imageID = `${repositoryOf(image)}@${image.split('@')[1] ?? `sha256:${digest(image)}`}`
    Object.assign(this.#status, { restartCount, containerID, image, imageID })
    this.#events.normal('Created', 'Container created')
    this.#events.normal('Started', 'Container started')
  }

  /**
   * Starts a new instance of the container. If the container's configuration is invalid, sets
   * `CreateContainerConfigError` and returns false.
   */
  #launch(restartCount: number, status: Partial<ContainerStatus>): boolean {
    const { requestSync } = this.#sandbox
    // Give each instance its own readiness object, so that a late `setReady` call from a killed instance cannot affect
    // the new one.
    const declared = { isReady: true }
    this.#declaredReadiness = declared
    const setReady = (isReady: boolean): void => {
      declared.isReady = Boolean(isReady)
      requestSync()
    }
    try {
      const instance = startContainer(this.#sandbox, {
        spec: this.spec,
        role: this.role,
        restartCount,
        volumes: this.#volumes,
        setReady,
      })
      this.#supervisor = new ContainerSupervisor(instance, this.#sandbox, this.#events, status)
      this.#logs.set(status.containerID ?? '', instance.log)
      if (this.#logs.size > 2) this.#logs.delete(this.#logs.keys().next().value!)
      onAbort(instance.exited, requestSync)
      return true
    } catch (error) {
      const message = messageOf(error)
      if (this.#setWaiting({ reason: 'CreateContainerConfigError', message }))
        this.#events.warning('Failed', `Error: ${message}`)
      return false
    }
  }

  /** Sets the waiting state, and returns whether it changed. */
  #setWaiting(waiting: Waiting): boolean {
    if (deepEqual(waiting, this.#status.state.waiting)) return false
    this.#setState({ waiting })
    this.#status.image = this.spec.image ?? ''
    return true
  }

  #setState(state: ContainerState): void {
    if (this.#status.state.terminated) this.#status.lastState = this.#status.state
    this.#status.state = state
  }
}

function resizeNeedsRestart({ resources: before }: Container, { resources, resizePolicy = [] }: Container): boolean {
  return resizePolicy.some(
    ({ resourceName: name, restartPolicy }) =>
      restartPolicy === 'RestartContainer' &&
      (before?.requests?.[name] !== resources?.requests?.[name] ||
        before?.limits?.[name] !== resources?.limits?.[name]),
  )
}

function digest(text: string): string {
  return bytesToHex(sha256(toBytes(text)))
}
