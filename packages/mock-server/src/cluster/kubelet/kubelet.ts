import { isConditionTrue, type Controller } from '@freshread/client'
import { deepEqual } from '@freshread/core/apiserver'
import type { NodeRuntime } from '../../apiserver/node-runtime.ts'
import type { PodFilter } from '../cluster.ts'
import type { Delays } from '../delays.ts'
import type { ClusterContext } from '../framework/component.ts'
import { ignoreStatus } from '../framework/errors.ts'
import { isPodTerminal, keyOf, type ApiObject, type Node, type Pod } from '../framework/objects.ts'
import { Warnings } from '../warnings.ts'
import type { ContainerFunction, CrashOptions, ImageDefinition } from './container-api.ts'
import { ImageRegistry, type StandIns } from './images.ts'
import { watchNodeFailures } from './node-failures.ts'
import { PodAddresses } from './pod-addresses.ts'
import { PodHolds } from './pod-holds.ts'
import { PodReferences, REFERENCED_RESOURCES } from './pod-references.ts'
import { PodWorker } from './pod-worker.ts'
import { Ports } from './runtime/ports.ts'
import { EXIT_KILLED } from './runtime/signals.ts'
import { Volume } from './runtime/volume.ts'
import type { NodeState } from './sandbox.ts'

/** Runs the pods of every ready node. One instance serves all nodes, so adding a node adds no informer or timer. */
export class Kubelet {
  readonly nextFailure: NodeRuntime['nextFailure']
  readonly #context: ClusterContext
  readonly #controller: Controller<Pod>
  readonly #images: ImageRegistry
  readonly #workers = new Map<string, PodWorker>()
  readonly #nodes = new Map<string, NodeState>()
  readonly #persistentVolumes = new Map<string, Volume>()
  readonly #addresses = new PodAddresses()
  readonly #warnings = new Warnings()
  readonly #holds = new PodHolds()
  readonly #delays: Delays

  constructor(context: ClusterContext, delays: Delays, standIns?: StandIns) {
    this.#delays = delays
    this.#context = context
    this.#images = new ImageRegistry(context.options.images, standIns)
    const pods = context.informer('pods')
    this.#controller = context
      .controller({
        name: 'kubelet',
        for: pods,
        filter: ({ spec }) => Boolean(spec.nodeName),
        reconcile: (pod) => this.#syncPod(pod),
        reconcileMissing: async (key) => this.#removeWorker(key),
      })
      .watches(context.informer('nodes'), ({ metadata }) => pods.store.byIndex('node', metadata.name).map(keyOf))
    this.#watchReferences()
    this.nextFailure = watchNodeFailures(context)
    // Request the Service informer now, because containers need it for the service environment variables.
    context.informer('services')
    context.informer('nodes').on('delete', ({ metadata }) => this.#nodes.delete(metadata.name))
    context.informer('persistentvolumes').on('delete', ({ metadata }) => this.#persistentVolumes.delete(metadata.name))
    pods.on('add', ({ status }) => status.podIP && this.#addresses.reserve(status.podIP))
    context.signal.addEventListener('abort', () => {
      for (const key of this.#workers.keys()) this.#removeWorker(key)
    })
  }

  podWorker(namespace: string, name: string): PodWorker | undefined {
    return this.#workers.get(`${namespace}/${name}`)
  }

  /**
   * Registers an image for containers that start from now on, including containers that are waiting to pull that image.
   */
  registerImage(name: string, image: ContainerFunction | ImageDefinition): void {
    this.#images.register(name, image)
    this.#syncAll()
  }

  /** Kills a pod's containers, and starts it like a new pod. */
  restartPod(pod: Pod): void {
    this.#removeWorker(keyOf(pod))
    this.#controller.enqueue(keyOf(pod))
  }

  setHeld(filter: PodFilter, isHeld: boolean): void {
    this.#holds.set(filter, isHeld)
    this.#syncAll()
  }

  crashContainer(pod: string, options: CrashOptions = {}): void {
    const { namespace = 'default', reason, exitCode = reason === 'OOMKilled' ? EXIT_KILLED : 1 } = options
    const refuse = (problem: string): Error =>
      new Error(`Cannot crash a container of Pod ${namespace}/${pod}: ${problem}`)
    if (exitCode !== (exitCode & 0xff)) throw refuse(`exitCode must be an integer from 0 to 255, got ${exitCode}`)
    const worker = this.podWorker(namespace, pod)
    if (!worker) throw refuse('no node runs it. Check the name and namespace, and await cluster.settled() first')
    const names = worker.sandbox.pod.spec.containers.map(({ name }) => name)
    const container = worker.container(options.container ?? names[0]!)
    if (!container) throw refuse(`it has no container "${options.container}". Choose one of: ${names.join(', ')}`)
    if (!container.instance) throw refuse(`container "${container.name}" is not running`)
    container.instance.kill(exitCode, reason)
  }

  #syncAll(): void {
    for (const key of this.#workers.keys()) this.#controller.enqueue(key)
  }

  #watchReferences(): void {
    const pods = this.#context.informer('pods').store
    for (const resource of REFERENCED_RESOURCES) {
      const syncUsers = ({ metadata: { namespace = '', name } }: ApiObject): void => {
        for (const key of pods.byIndex('namespace', namespace).map(keyOf)) {
          if (this.#workers.get(key)?.sandbox.references.uses(resource, name)) this.#controller.enqueue(key)
        }
      }
      this.#context.informer(resource).on('add', syncUsers).on('update', syncUsers).on('delete', syncUsers)
    }
  }

  async #syncPod(pod: Pod): Promise<void> {
    const key = keyOf(pod)
    if (!this.#workers.get(key)?.canSync(pod)) this.#removeWorker(key)
    const node = this.#context.informer('nodes').store.get(pod.spec.nodeName ?? '')
    // The kubelet of a failed node writes no status, as if it were cut off from the network.
    if (!node || !isConditionTrue(node, 'Ready')) return
    const { name, namespace, uid, deletionGracePeriodSeconds } = pod.metadata
    const api = this.#context.api('pods', namespace)
    const worker = this.#workers.get(key) ?? this.#addWorker(key, pod, node)
    const status = await worker.sync(pod)
    if (!deepEqual(status, pod.status)) {
      await api.status.update({ ...pod, status })
    } else if (deletionGracePeriodSeconds && isPodTerminal(pod) && !worker.hasRunningContainers) {
      await api.delete(name, { gracePeriodSeconds: 0, preconditions: { uid } }).catch(ignoreStatus(404, 409))
    }
  }

  #addWorker(key: string, pod: Pod, node: Node): PodWorker {
    const { namespace = '' } = pod.metadata
    const hostIP = node.status.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? ''
    const worker = new PodWorker({
      ...this.#nodeState(node.metadata.name),
      context: this.#context,
      images: this.#images,
      delays: this.#delays,
      warnings: this.#warnings,
      holds: this.#holds,
      persistentVolumes: this.#persistentVolumes,
      pod,
      namespace,
      node,
      hostIP,
      podIP: pod.status.podIP ?? (pod.spec.hostNetwork ? hostIP : this.#addresses.allocate(node)),
      references: new PodReferences(this.#context, pod, this.#warnings),
      ports: new Ports(),
      requestSync: (afterMs) => this.#controller.enqueue(key, afterMs),
    })
    this.#workers.set(key, worker)
    return worker
  }

  #removeWorker(key: string): void {
    const worker = this.#workers.get(key)
    if (!worker) return
    this.#workers.delete(key)
    this.#addresses.release(worker.sandbox.podIP)
    worker.kill()
  }

  #nodeState(host: string): NodeState {
    return this.#nodes.getOrInsertComputed(host, () => ({
      events: this.#context.recorder({ component: 'kubelet', host }),
      pulledImages: new Set(),
      disk: new Volume(),
    }))
  }
}
