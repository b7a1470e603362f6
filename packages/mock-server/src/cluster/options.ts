import type { Images } from './kubelet/container-api.ts'

/** A node of the simulated cluster. */
export interface NodeOptions {
  /** The node's name. Default: `node-1`, `node-2` and so on. */
  readonly name?: string
  readonly labels?: Readonly<Record<string, string>>
  readonly taints?: readonly {
    readonly key: string
    readonly value?: string
    readonly effect: 'NoSchedule' | 'PreferNoSchedule' | 'NoExecute'
  }[]
  /**
   * The node's capacity. The values override or extend the default:
   * `{ cpu: '64', memory: '256Gi', 'ephemeral-storage': '1Ti', pods: '1000' }`.
   *
   * A later change to the node's `status.capacity`, such as an added GPU, also applies to `allocatable`, unless you
   * have overridden that resource in `allocatable`.
   */
  readonly capacity?: Readonly<Record<string, string | number>>
}

/** A delay in milliseconds on the server's clock: a fixed number, or a range from which a random value is chosen. */
export type Delay = number | readonly [min: number, max: number]

/**
 * Overrides for the `'realistic'` delays.
 *
 * On the command line, write `--delays seed=7,start=1000-3000,termination=0`.
 *
 * Delays run on the server's clock. With a real clock, their order relative to your requests can vary between runs,
 * even with the same seed. With a fake clock, the order is always the same.
 *
 * If you PUT an object while a controller or the scheduler has a delayed reconcile pending for it, that reconcile runs
 * first. Your PUT can therefore get a conflict.
 *
 * @example
 * ```ts
 * createKubeServer({ cluster: { delays: { seed: 7, start: [1000, 3000] } } })
 * ```
 */
export interface ClusterDelays {
  /** The random seed. The same seed produces the same sequence of delays. Default 1. */
  readonly seed?: number
  /** The delay before each reconcile of a workload, endpoint, volume, node or deletion controller. Default `[20, 60]`. */
  readonly controllers?: Delay
  /** The delay before each attempt to schedule a pod. Default `[20, 60]`. */
  readonly scheduling?: Delay
  /** How long a pod is in ContainerCreating. Default `[200, 500]`. */
  readonly start?: Delay
  /** The delay before the kubelet begins to stop a deleted pod. Default `[100, 300]`. */
  readonly termination?: Delay
}

/**
 * Options of the simulated cluster.
 *
 * #### Initial objects
 *
 * The cluster creates these objects at start-up and after `reset()`. Your requests wait until they exist.
 *
 * - The nodes, as described by {@link NodeOptions}.
 * - The mirror pod `kube-system/kube-apiserver-node-1`, which counts towards its node's pods. `kubectl drain` skips it.
 * - The ServiceAccount `default` and the ConfigMap `kube-root-ca.crt` in every namespace.
 *
 * The ServiceAccount admission plugin is enabled, so a pod's service account must exist. A Secret of type
 * `kubernetes.io/service-account-token` receives a working token.
 *
 * #### Controllers
 *
 * These controllers follow kube-controller-manager 1.38, and run on the server's clock. The cluster also runs every
 * controller that the server option `controllers` accepts.
 *
 * | Resource | Supported |
 * |---|---|
 * | ReplicaSet, ReplicationController | Adoption and release, deletion order and cost, `minReadySeconds`, `ReplicaFailure` |
 * | Deployment | Rolling update, recreate, pause, undo, proportional scaling, progress deadline, history limit |
 * | StatefulSet | Ordered and parallel pods, partition, `maxUnavailable`, `OnDelete`, `Recreate`, undo, start ordinal, claim templates and retention |
 * | DaemonSet | Node selection and taints, `maxUnavailable`, `maxSurge`, `OnDelete`, undo |
 * | Job | Parallel and indexed, backoff (also per index), deadline, suspend, TTL, failure, success and replacement policies, `managedBy` |
 * | CronJob | Time zones (default UTC), concurrency policies, starting deadline, suspend, history limits |
 * | Service | Endpoints (up to 1,000 addresses) and EndpointSlices (100 each), named ports, headless Services, mirroring |
 * | PersistentVolumeClaim | Static binding, provisioning, `WaitForFirstConsumer`, expansion, reclaiming, deletion protection, ephemeral volumes |
 * | PodDisruptionBudget | The status that evictions check |
 *
 * The default StorageClass, `standard`, binds claims immediately. A claim whose provisioner is not
 * `freshread.dev/memory` stays Pending until a matching PersistentVolume exists.
 *
 * | Action | First delay | The delay doubles up to |
 * |---|---|---|
 * | A Job replaces a failed or deleted pod | 10 s | 10 minutes |
 * | A DaemonSet replaces a pod that keeps failing | 1 s | 15 minutes |
 * | A controller retries a rejected write | 5 ms | 1,000 s |
 *
 * A controller that could not create a pod also retries as soon as a ServiceAccount or ResourceQuota changes.
 *
 * #### Certificates
 *
 * An approved CertificateSigningRequest for the signer `kubernetes.io/kube-apiserver-client` gets a certificate, valid
 * for at most a year of real time. If the server listens with TLS, clients can authenticate with this certificate. The
 * request's signature is not verified, and the signer's CA is not the one in the kubeconfig or `kube-root-ca.crt`. A
 * request for any other signer, or any request in a browser, gets no certificate and causes a warning.
 *
 * #### Scheduling
 *
 * The scheduler honours resource requests, `nodeSelector`, required node affinity, required pod affinity and
 * anti-affinity, `DoNotSchedule` spread constraints, taints, cordons, host ports, scheduling gates and volume claims. A
 * pod that does not fit gets kube-scheduler's `Unschedulable` condition and `FailedScheduling` Event, and is retried
 * when the cluster changes.
 *
 * The scheduler ignores preferred pod affinity, `ScheduleAnyway`, `ReadWriteOncePod`, volume count limits and
 * ResourceClaims.
 *
 * #### Deletion
 *
 * The garbage collector supports the policies `Background`, `Foreground` and `Orphan`, for built-in and custom
 * resources.
 *
 * When a namespace is deleted, its pods are deleted first, with their grace periods. The namespace's other objects
 * follow. If finalizers block the deletion, the namespace's conditions name them. If you delete a Node, its pods are
 * removed after 40 s.
 *
 * #### Stuck pods
 *
 * If a pod is still blocked after 3 s on the server's clock, the cluster prints the reason once for each owner, such as
 * a ReplicaSet. The reasons cover scheduling, mounts, configuration, image pulls, crash loops, probes, readiness gates
 * and finalizers. An init container that is still running is reported after 48 s.
 *
 * #### Guesses
 *
 * When a pod depends on something that is not simulated, the result depends on the option `mode`. `ImageDefinition`
 * describes unknown commands and the shell.
 *
 * | Situation | `'guess'` | `'strict'` |
 * |---|---|---|
 * | A command or script is unknown | It is assumed to work, except in an exec request | The container exits with 127, or the probe or hook fails |
 * | A script uses something that the shell does not support | It depends on the feature | As for an unknown command, except for the features that only cause a warning |
 * | A Job has no command, and its image is not registered (even as `{}`) | It runs until it is stopped | It exits with 127 |
 * | Linux would refuse to execute a script | It runs | The script exits with 126 |
 * | A probe uses HTTPS on a `serve` port, is redirected to the same host, or names a `host` outside the pod | The probe sends one plain HTTP request to the pod, and uses that response | The probe fails |
 * | A probe or hook uses gRPC, or a port that the function or script does not serve | It succeeds | It fails |
 * | A process uses a directory of the real image | The directory is created | The directory does not exist |
 * | A volume or variable has a source such as `clusterTrustBundle`, `podCertificate`, `csi`, `nfs` or `fileKeyRef` | It is empty | The container does not start |
 * | A pod's ResourceClaim or its template does not exist. One that exists is never allocated | The pod runs without it | The pod does not start until it exists |
 *
 * Most Deployments specify an image but no command, and they work in both modes without a warning. Outside a Job, a
 * container without a command runs until it is stopped, and its port probes succeed.
 *
 * Such a container's `args` are ignored. Ignoring them causes a warning, or a failure in strict mode, only if the
 * container is expected to exit. That applies to an init container, and to an app container whose pod's `restartPolicy`
 * is not `Always`.
 *
 * #### Chart mode
 *
 * `mode: 'chart'` changes these rules:
 *
 * - Commands, probes and lifecycle hooks are skipped, unless the image has a `run` function.
 * - Init containers succeed, as do Jobs and other pods whose `restartPolicy` is not `Always`. All other containers
 *   become ready.
 * - A missing Secret, ConfigMap or key only causes a warning.
 * - A Job's `ttlSecondsAfterFinished` counts as at least 30, so that Helm can see a hook's result.
 * - `LoadBalancer` Services get an address in 198.18.0.0/15. Nothing listens on it.
 * - An APIService becomes `Available` once its Service has a ready endpoint, but it adds no API.
 * - Unless you enable webhooks, a CRD's conversion changes only `apiVersion`, and loses fields that the other version lacks.
 * - `metrics.k8s.io` works without an APIService, so a chart can create its own.
 *
 * #### Large workloads
 *
 * When pods start together, the work grows linearly with their number. Some workloads advance one pod at a time, such
 * as an `OrderedReady` StatefulSet or a rollout with `maxSurge: 1`. Their controller reads all of the workload's pods
 * at each step, which becomes slow beyond about 1,000 pods. For workloads of that size, use `podManagementPolicy:
 * Parallel`, and give `maxSurge` and `maxUnavailable` as percentages.
 *
 * The cluster is slower with etcd, because controllers list a resource to confirm their writes.
 *
 * #### Differences from Kubernetes
 *
 * - Template hashes have the same format but different values, so ReplicaSets and ControllerRevisions have different
 *   names.
 * - EndpointSlices have no topology hints, and the `last-change-trigger-time` annotation is not written.
 * - The `Recycle` reclaim policy leaves a volume Released. Data sources and VolumeAttributesClasses are ignored.
 * - CronJobs record no `MissSchedule`, `TooManyMissedTimes` or `UnexpectedJob` Events, and the
 *   `cronjob-scheduled-timestamp` annotation is always in UTC.
 * - Nodes send no heartbeats or Leases, and evictions are not rate-limited.
 * - The cluster's components act as the cluster admin, so RBAC rules do not restrict them. Admission still applies to
 *   them.
 * - There is no leader election. If several servers share a storage, enable the cluster on only one of them.
 */
export interface ClusterOptions {
  /**
   * The number of nodes, up to 5,000, or a list with the options of each node. Default 1.
   *
   * Among the nodes that fit a pod, the scheduler prefers, in order: no `PreferNoSchedule` taint, preferred node
   * affinity, the fewest pods of the same owner, and the fewest pods. Ties go to the first node.
   */
  readonly nodes?: number | readonly NodeOptions[]
  /** The functions that containers run, by image name. Other images need no set-up. */
  readonly images?: Images
  /**
   * How the cluster treats programs that it cannot run. Default `'guess'`.
   *
   * - `'guess'` assumes that an unknown command or probe works, and warns once.
   * - `'strict'` makes an unknown command or probe fail.
   * - `'chart'` skips commands, probes and hooks, so that `helm install --wait` finishes: init containers and Jobs
   *   succeed, other containers become ready, and LoadBalancers get an address.
   */
  readonly mode?: 'guess' | 'strict' | 'chart'
  /**
   * Controllers stop creating pods when the cluster has this many. Default: the heap limit divided by 10 kB. If you
   * keep the default, a memory warning also appears when the pod count reaches the heap limit divided by 60 kB.
   *
   * Finished pods count too. At the limit, controllers warn and report `FailedCreate`, as for a quota. A single
   * workload that requests more pods than the limit is stopped early, at about 500 pods. Pods that you create directly
   * are never refused. `Infinity` removes the limit.
   *
   * With a heap of 4 GB, the warning comes at about 70,000 pods and the default limit is about 430,000. Memory runs out
   * before that limit, so set a lower one if a workload could grow that large.
   */
  readonly maxPods?: number
  /** Adds delays to the cluster's work, to expose code that forgets to wait or to retry. Default: no delays. */
  readonly delays?: 'realistic' | ClusterDelays
  /**
   * Whether the cluster's own requests after start-up appear in the request journal and the audit log, and are subject
   * to injected faults. Default false.
   */
  readonly visibleTraffic?: boolean
  /**
   * The CA certificates to publish in `kube-root-ca.crt` and token Secrets, as PEM. Default: the server's CA if the
   * server uses TLS, and otherwise a placeholder.
   */
  readonly rootCA?: string
}

export const CLUSTER_MODES: readonly NonNullable<ClusterOptions['mode']>[] = ['guess', 'strict', 'chart']

/** The largest cluster size that Kubernetes supports. */
export const MAX_NODES = 5000

export function nodeName({ name }: NodeOptions, index: number): string {
  return name ?? `node-${index + 1}`
}
