import { emulatedVersions, type CacherTuning, type Clock, type KV } from '@freshread/core'
import { checkOptionNames, type OptionNames } from '@freshread/core/apiserver'
import { LEVELS, type AuditLevel } from '../apiserver/audit/event.ts'
import { checkPolicyFields, validatePolicy, type AuditPolicy } from '../apiserver/audit/policy.ts'
import { EXPECTED_SIGNING_KEY, parseSigningKey } from '../apiserver/authentication/signed-tokens.ts'
import type { Authorize } from '../apiserver/authorization/authorizer.ts'
import type { KubeRequest } from '../apiserver/wire/message.ts'
import { ADMISSION_PLUGINS, type AdmissionPluginName } from '../apiserver/resources/admission-plugins.ts'
import type { UserInfo } from '../lib/auth/users.ts'
import type { WebhookHandlers, WebhookTarget } from '../apiserver/resources/webhook-target.ts'
import { validateImages } from '../cluster/kubelet/validate-images.ts'
import {
  CLUSTER_MODES,
  MAX_NODES,
  nodeName,
  type ClusterDelays,
  type ClusterOptions,
  type NodeOptions,
} from '../cluster/options.ts'
import { parseClusterRanges } from '../apiserver/resources/service-ranges.ts'

/** The controllers that the server can run itself. */
export const CONTROLLERS = [
  'namespace',
  'resourcequota',
  'clusterrole-aggregation',
  'validatingadmissionpolicy-status',
  'garbagecollector',
] as const

/** A controller for the option `controllers`, named as in kube-controller-manager. */
export type ControllerName = (typeof CONTROLLERS)[number]

/** Options of `createKubeServer`. */
export interface KubeServerOptions {
  /**
   * `'kind'` imitates a new [kind](https://kind.sigs.k8s.io) cluster, so that tests written for kind run unchanged.
   * Your other options take precedence. The preset provides:
   *
   * - The simulated `cluster`, with the node `kind-control-plane`. If `cluster.nodes` is a larger number, the other nodes
   *   are `kind-worker`, `kind-worker2` and so on, and the control plane has its `NoSchedule` taint.
   * - CoreDNS and its Service `kube-dns` in `kube-system`. Its pods are ready, but serve no DNS.
   * - The default StorageClass `standard`, which binds a claim once a pod uses it.
   * - Cluster IPs from `10.96.0.0/16`.
   * - A stand-in for the image `nginx`, which serves `/usr/share/nginx/html` on port 80 and logs requests. It also
   *   covers the copies at `mirror.gcr.io/library`, `public.ecr.aws/docker/library`, `public.ecr.aws/nginx` and
   *   `registry.k8s.io/e2e-test-images`. An entry in `cluster.images` for one of these names extends the stand-in. If
   *   the entry is a function or has `run`, it replaces the stand-in instead.
   * - RBAC, and the user `kubernetes-admin` in the group `kubeadm:cluster-admins`. An unknown token gets 401.
   *
   * `serve()` then uses TLS, and its kubeconfig has that user's client certificate. As in kind, its cluster, user and
   * context are named `kind-kind`. A request to that port without credentials is anonymous. Without a port or without TLS,
   * no client can present a certificate, so a request without credentials comes from `kubernetes-admin`.
   *
   * kind's other system pods, such as etcd, kube-proxy and kindnet, are absent.
   *
   * The nginx stand-in supports only the default configuration. A pod with a custom nginx configuration serves nothing,
   * and is treated like any program that the cluster cannot run (see `cluster.mode`).
   */
  readonly preset?: 'kind'
  /**
   * The key-value store. Default: a new in-memory one. Servers that share one are replicas of a control plane, each
   * with its own caches. Every server also serves one such replica under the path `/_freshread/replica`.
   *
   * Never pass a real cluster's etcd, because the server writes to its storage from the start.
   *
   * A real etcd needs a running `clock`. It can ignore a progress request, which the cache repeats only as time passes.
   *
   * Replicas never allocate the same cluster IP or node port. Unlike kube-apiserver, the server stores a
   * ControllerRevision's `data` as parsed JSON, so numeric keys come first and a duplicate key keeps its last value.
   */
  readonly storage?: KV
  /**
   * Simulates nodes, a scheduler and controllers, so that pods run and rollouts finish. Default false. If servers share
   * a `storage`, give this option to only one of them.
   */
  readonly cluster?: boolean | ClusterOptions
  /**
   * The resourceVersion of the empty storage, at the start and after every reset. By default, `createKubeServer` starts
   * at 1. So that tests can reuse a client, versions then keep rising across resets, `setupKubeServer()` calls and test
   * fixtures.
   *
   * Versions also keep rising across `serve()` calls with a fixed port. If you pass your own server to `kubeHandlers`,
   * keep it for all tests and `reset()` it between them. A watch that resumes from an earlier test gets 410.
   *
   * A watch from `resourceVersion=1` starts at the empty storage in every test.
   *
   * Set this option to get the same versions in every run, for example for snapshot tests. Then create a new client and
   * session in each test, because a shared session would wait for the versions of an earlier test.
   */
  readonly initialResourceVersion?: number
  /**
   * Custom resources to serve without a CRD file. Each kind gets an ordinary CRD that keeps unknown fields. `reset()`
   * restores that CRD. If `storage` already has a CRD of that name, the existing CRD stays.
   *
   * To serve several versions, list the kind once for each version. The first is the storage version, and conversion
   * changes only `apiVersion`.
   *
   * @example
   * ```ts
   * createKubeServer({ customKinds: [{ apiVersion: 'tekton.dev/v1', kind: 'PipelineRun' }] })
   * ```
   */
  readonly customKinds?: readonly {
    readonly apiVersion: string
    readonly kind: string
    /** The name in URLs. Default: the kind's regular English plural in lower case, such as `policies`. */
    readonly plural?: string
    /** Set to false for a cluster-scoped kind. Default true. */
    readonly namespaced?: boolean
    /**
     * Whether this version has a status subresource. If it does, writes to the object itself ignore `status`. Default
     * true.
     */
    readonly status?: boolean
  }[]
  /**
   * An integer that makes generated names and uids the same on every run, and after every `reset()`. With a fake `clock`,
   * timestamps and addresses repeat too. Keys and tokens stay random. To make resourceVersions repeat, also set
   * `initialResourceVersion`. Default: no seed.
   *
   * Servers that share or reuse a `storage` need different seeds, or their generated names collide. A seeded server
   * keeps a counter in memory for each object name, until the server is reset. `explore()` is always repeatable, and
   * accepts only `schedules.seed`.
   */
  readonly seed?: number
  /** Logs each request to stderr. Default: whether the environment variable `FRESHREAD_DEBUG` is set. */
  readonly debug?: boolean
  /** Lets `reset()` erase objects that a real kube-apiserver wrote to `storage`. Default false. */
  readonly allowForeignReset?: boolean
  /** Accepts privileged and hostProcess containers, as kubeadm and envtest clusters do. Default true. */
  readonly allowPrivileged?: boolean
  /**
   * Client certificate CAs (PEM) to publish in the ConfigMap `kube-system/extension-apiserver-authentication`.
   *
   * `serve()` also publishes the CAs from its options `clientCA` and `clientCertificate`, under the key
   * `client-ca-file`. The ConfigMap has no `requestheader-*` keys, because FreshRead is not a front proxy. If you pass
   * your own `server` to `serve()`, the CA is published only if you also set this option.
   *
   * A certificate's common name is the user, and its organizations are the groups.
   */
  readonly clientCA?: string
  /**
   * The RSA or ECDSA private key (PEM) that signs and verifies service account tokens. Give the same key to replicas in
   * other processes, and after a restart, so that tokens stay valid. It is never stored, and does not work in browsers.
   * Default: a random key, which all servers in this process share.
   */
  readonly serviceAccountSigningKey?: string
  /**
   * The source of time, such as a `FakeClock`. Default: the system clock.
   *
   * Clients do not share it. Pass the same clock to `new FreshReadSession({ clock })`, or else a controller's requeues,
   * retries and leader election keep running on real time.
   *
   * A test runner's fake timers work too. An ordinary request completes without advancing them, but lag, latency and
   * timeouts do not end until you do. `vi.setSystemTime()` changes only timestamps. MSW needs `nextTick` and
   * `queueMicrotask`, so list both in Jest's `doNotFake` if you run your own `setupServer()`.
   */
  readonly clock?: Clock
  /** Feature gates that differ from their defaults, such as `{ ConsistentListFromCacheSkipTimeoutFallback: true }`. */
  readonly featureGates?: Readonly<Record<string, boolean>>
  /**
   * Delays CRDs as a real server does: requests return 404 until a new CRD is established, and the first LIST or WATCH
   * of its resource returns 429 while the cache starts. Each delay lasts 500 ms on the server's clock. Default false.
   *
   * The CRD's `Established` condition becomes true after the first delay. The 429 has `Retry-After: 1`. On a real server
   * both delays vary, so a client sometimes sees neither error.
   */
  readonly coldCaches?: boolean
  /**
   * The Kubernetes version to emulate, `1.29` to `1.38`. Default `1.37`. It selects the watch cache's behaviour, and
   * whether the gated features of 1.38 are on, such as a StatefulSet's `Recreate` strategy. The kinds, and the fields
   * and validation that no feature gate controls, are always those of 1.38.
   *
   * The version also sets Pod Security's `latest` level. From 1.35, exec, attach and port-forward need the verb `create`
   * as well as `get`. From 1.38, a get with a malformed `resourceVersion` returns 422, and the 404 of an unknown API
   * group is a Status.
   */
  readonly emulatedVersion?: string
  /**
   * Overrides watch cache timeouts (in milliseconds) and sizes. `{ blockTimeout: 300 }` makes reads time out sooner,
   * and `{ history: { upperBoundCapacity: 100 } }` makes old watches return 410 sooner.
   *
   * A client's session retries a read that timed out, and keeps doing so for longer than vitest's 5 s timeout. To turn
   * those retries off, give the session `maxWaitMs: 0`.
   *
   * Each cache and the server's own storage keep about 32 MiB of replaced and deleted objects (`history.maxBytes`). If
   * you supply a `MemoryKV`, set its `maxHistoryBytes` yourself.
   */
  readonly tuning?: CacherTuning
  /**
   * The controllers to run if there is no `cluster`. A `cluster` always runs them all.
   *
   * - `namespace` finishes namespace deletion.
   * - `garbagecollector` deletes objects whose owners are gone.
   * - `resourcequota` maintains quota usage.
   * - `validatingadmissionpolicy-status` type-checks policies.
   * - `clusterrole-aggregation` fills in the rules of roles such as `view`.
   *
   * Default: `clusterrole-aggregation` with `authorize: 'rbac'`, otherwise none.
   */
  readonly controllers?: readonly ControllerName[]
  /**
   * Enables or disables admission plugins by name. `{ ServiceAccount: true }` requires each pod's service account to
   * exist, and mounts its token. Default: kube-apiserver's plugins, except ServiceAccount.
   */
  readonly admissionPlugins?: Partial<Readonly<Record<AdmissionPluginName, boolean>>>
  /** A watch without `timeoutSeconds` ends after a time between this value and twice this value. Default 1,800. */
  readonly minRequestTimeoutSeconds?: number
  /**
   * The CIDR for cluster IPs, or two for dual-stack: `10.96.0.0/12,fd00::/108`. Default `10.0.0.0/24`.
   *
   * A range must have at least 8 addresses, and be no larger than an IPv6 /64. For dual-stack, put the primary family
   * first. A stored `kubernetes` ServiceCIDR overrides this option. Further ServiceCIDRs add addresses, but cannot add
   * an IP family. A ServiceCIDR that is not ready or is being deleted is ignored.
   *
   * Each allocated IP has an IPAddress object, which is deleted with its Service. Unlike kube-apiserver, this server
   * runs no repair loop. Instead, a reservation that a crashed replica left behind expires after 60 seconds.
   * Node ports are reserved under `/registry/freshread/nodeports/`, where a real kube-apiserver does not see them.
   */
  readonly serviceClusterIPRange?: string
  /**
   * The number of requests that the journal keeps. Default 1,000. The lists with which FreshRead's client explains a wait
   * do not count, until the journal holds ten times this number.
   */
  readonly journalLimit?: number
  /**
   * Also records headers and the first 64 KiB of each body, for `journal.exchange(id)`. Default false.
   *
   * Credential headers, JWTs and the token fields of TokenRequests, TokenReviews and Secrets are masked, but other Secret
   * data is not. Bodies of these three kinds are masked entirely unless they are uncompressed JSON.
   *
   * @example
   * ```ts
   * const [create] = server.journal.writes({ verb: 'create', resource: 'namespaces' })
   * const { bytes } = server.journal.exchange(create!.id)!.request.body!
   * console.log(JSON.parse(new TextDecoder().decode(bytes)))
   * ```
   */
  readonly journalBodies?: boolean
  /**
   * The identity of requests without credentials. Default: `admin` in `system:masters`. If `tokens` is set,
   * `anonymousAuth` decides instead.
   *
   * Without `tokens`, an unknown token counts as no credentials, with two exceptions that get 401: any unknown token
   * under `authorize: 'rbac'`, and an unknown JWT if `authorize` is a function. If this option is a function, it chooses
   * the user for those tokens too.
   */
  readonly user?: UserInfo | ((request: KubeRequest) => UserInfo)
  /**
   * Users by bearer token: `{ secret: { username: 'jane', groups: ['dev'] } }`. When set, unknown tokens get 401.
   * Service account tokens and `adminToken` are always accepted.
   *
   * A service account token expires on the server's clock. It also becomes invalid when you delete its account, or the
   * Pod, Secret or Node that it is bound to. `/openid/v1/jwks` serves the public key. In a browser, tokens are unsigned.
   */
  readonly tokens?: Readonly<Record<string, UserInfo>>
  /**
   * Whether requests without credentials come from `system:anonymous` when `tokens` is set. Otherwise they get 401.
   * Default: true if `authorize` is set, as in kube-apiserver.
   *
   * If false, the dashboard and the control routes under `/_freshread/` need an admin: a member of `system:masters`, or
   * a user whose roles allow everything. These routes stay open: `state`, `caches`, `freeze`, `hold`, `deliver`,
   * `thaw`, `lag`, `compact`, `restart`, `snapshot`, `failNext`, `fail`, `latency`, `clearFaults` and `dropWatches`.
   * A fault with an `effect` needs an admin, because it can change objects.
   */
  readonly anonymousAuth?: boolean
  /**
   * Enables admission and conversion webhooks. Each key identifies a webhook by its Service (`namespace/name`) or by
   * the origin of its URL. Each value is either a function that receives the review, or an origin to call, such as
   * `https://127.0.0.1:9443`.
   *
   * A webhook that has a URL but no entry here is called at that URL. Without this option or `webhookHandlers`,
   * admission webhooks are skipped, and a request that needs a conversion webhook fails.
   *
   * The server converts an object to the version that the webhook's rules list. A call fails if its response exceeds
   * 3 MiB, or if it is redirected to another origin.
   */
  readonly webhooks?: Readonly<Record<string, WebhookTarget>>
  /**
   * Like `webhooks`, for fetch-style handlers such as those of `@freshread/client/extension`. They run in this process, and
   * need no certificate. A value is an array of `{ path, fetch }`, or one `{ fetch }` that serves every path.
   *
   * Any other webhook counts as unreachable, so its `failurePolicy` applies. Add `webhooks: {}` to call those with a URL.
   *
   * A handler's request is aborted at the webhook's timeout, and its redirects are not followed. Its second argument has
   * the server's `clock`, and an `onError` that logs to `console.error`.
   *
   * @example
   * ```ts
   * createKubeServer({ webhookHandlers: { 'ops/cronjobs': [CronJob.conversionWebhook] } })
   * ```
   */
  readonly webhookHandlers?: Readonly<Record<string, WebhookHandlers>>
  /**
   * `'rbac'` enforces the stored Roles and ClusterRoles. A function returns true to allow a request, or a string to
   * deny it with that reason. Default: allow everything.
   *
   * Impersonation needs the verb `impersonate`, or a constrained one such as `impersonate:serviceaccount`. The server
   * reads each `Impersonate-Group` header as one group. `fetch` joins repeated headers, so use `connect()` to
   * impersonate several groups.
   */
  readonly authorize?: 'rbac' | Authorize
  /** Enables `KubeServer.audit` with an audit policy, or with one level for all requests. Default: off. */
  readonly audit?: AuditPolicy | Exclude<AuditLevel, 'None'>
}

/** The controllers to run. A simulated cluster runs its own namespace controller, which lets pods terminate gracefully. */
export function enabledControllers({ cluster, controllers, authorize }: KubeServerOptions): readonly ControllerName[] {
  if (cluster) return CONTROLLERS.filter((name) => name !== 'namespace')
  return controllers ?? (authorize === 'rbac' ? ['clusterrole-aggregation'] : [])
}

/**
 * Validates an option. Returns `undefined` if `value` is valid, and otherwise a description of the expected value. If a
 * field inside `value` is invalid, the check throws an error with that field's path.
 */
type Check = (value: unknown, path: string) => string | undefined

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null

function hasMethods(value: unknown, names: readonly string[]): boolean {
  return isObject(value) && names.every((name) => typeof value[name] === 'function')
}

const isOrigin = (value: unknown): boolean => typeof value === 'string' && /^https?:\/\/[^/]+$/.test(value)

const USER_NAMES: OptionNames<UserInfo> = { username: true, uid: true, groups: true, extra: true }

function isUser(value: unknown, path: string): boolean {
  if (!isObject(value)) return false
  checkNames(value, path, USER_NAMES)
  return typeof value['username'] === 'string' && Array.isArray(value['groups'])
}

const isPositive: Check = (value) =>
  typeof value === 'number' && Number.isFinite(value) && value > 0 ? undefined : 'a number > 0'

const isBoolean: Check = (value) => (typeof value === 'boolean' ? undefined : 'a boolean')

const pluginChecks = Object.fromEntries(ADMISSION_PLUGINS.map((name) => [name, isBoolean]))

const tuningChecks: Readonly<Record<keyof CacherTuning, Check>> = {
  blockTimeout: isPositive,
  progressRequestPeriod: isPositive,
  eagerProgress: isBoolean,
  bookmarkFrequency: isPositive,
  bookmarkTick: isPositive,
  eventsHistoryWindow: isPositive,
  history: (value, path) =>
    checkFields(value, path, {
      lowerBoundCapacity: isPositive,
      upperBoundCapacity: isPositive,
      capacity: isPositive,
      maxBytes: isPositive,
    }),
  restartPause: isPositive,
  compactorPeriod: isPositive,
  pageSize: isPositive,
  incomingQueueSize: isPositive,
}

const isPem: Check = (value) =>
  typeof value === 'string' && value.includes('-----BEGIN CERTIFICATE-----') ? undefined : 'certificates in PEM'

const TAINT_NAMES = { key: true, value: true, effect: true, timeAdded: true }

/** Checks only the types of a node's options. The API server validates their contents when the Node is created. */
const nodeChecks: Readonly<Record<keyof NodeOptions, Check>> = {
  name: (value) => (typeof value === 'string' ? undefined : 'a string'),
  labels: (value) => (isObject(value) ? undefined : 'an object of strings'),
  taints: (value, path) => {
    if (!Array.isArray(value)) return 'a list of {key, value, effect}'
    for (const [index, taint] of value.entries()) checkNames(taint, `${path}[${index}]`, TAINT_NAMES)
    return undefined
  },
  capacity: (value) => (isObject(value) ? undefined : 'an object of quantities'),
}

const checkNode: Check = (value, path) => checkFields(value, path, nodeChecks)

function wrongNodes(value: unknown, path: string): string | undefined {
  const count = Array.isArray(value) ? value.length : (value as number)
  if (!Number.isInteger(count) || count < 0 || count > MAX_NODES)
    return `a number from 0 to ${MAX_NODES}, or a list of that many nodes`
  if (!Array.isArray(value)) return undefined
  for (const [index, node] of value.entries()) checkOption(node, `${path}[${index}]`, checkNode)
  return new Set(value.map(nodeName)).size === count ? undefined : 'a list of nodes with distinct names'
}

const isDelay: Check = (value) => {
  const range = (Array.isArray(value) ? value : [value, value]) as [number, number]
  const isValid = range.length === 2 && range.every(Number.isFinite) && range[0] >= 0 && range[0] <= range[1]
  return isValid ? undefined : 'a number of milliseconds >= 0, or a range [min, max]'
}

const delayChecks: Readonly<Record<keyof ClusterDelays, Check>> = {
  seed: (value) => (Number.isSafeInteger(value) ? undefined : 'an integer'),
  controllers: isDelay,
  scheduling: isDelay,
  start: isDelay,
  termination: isDelay,
}

const clusterChecks: Readonly<Record<keyof ClusterOptions, Check>> = {
  nodes: wrongNodes,
  // `validateImages` throws its own error, which names the image.
  images: (value) => void validateImages(value),
  mode: (value) =>
    (CLUSTER_MODES as readonly unknown[]).includes(value) ? undefined : `one of ${CLUSTER_MODES.join(', ')}`,
  maxPods: (value) =>
    value === Infinity || (Number.isInteger(value) && (value as number) > 0)
      ? undefined
      : 'a positive integer or Infinity',
  delays: (value, path) =>
    value === 'realistic' ? undefined : checkFields(value, path, delayChecks) && "'realistic' or an object",
  visibleTraffic: isBoolean,
  rootCA: isPem,
}

const isHandler = (value: unknown): boolean => hasMethods(value, ['fetch'])

function checkHandlers(handlers: readonly { readonly path?: unknown }[], path: string): void {
  for (const [index, handler] of handlers.entries()) {
    checkOption(handler, `${path}[${index}]`, () => {
      if (!isHandler(handler) || !String(handler.path).startsWith('/'))
        return 'a handler {path, fetch} whose path starts with /'
      const isFirst = handlers.findIndex((other) => other.path === handler.path) === index
      return isFirst ? undefined : `the only handler with the path ${String(handler.path)}`
    })
  }
}

const checkWebhookHandlers: Check = (value, path) => {
  const expected = "an object of fetch handlers by service: { 'namespace/name': handlers }"
  if (!isObject(value) || Array.isArray(value)) return expected
  for (const [key, handlers] of Object.entries(value)) {
    if (Array.isArray(handlers)) checkHandlers(handlers, `${path}['${key}']`)
    else if (!isHandler(handlers)) return expected
  }
  return undefined
}

function checkNames(value: object, path: string, names: object): void {
  checkOptionNames(`createKubeServer: ${path}`, value, names)
}

function checkFields(value: unknown, path: string, fields: Readonly<Record<string, Check>>): string | undefined {
  if (!isObject(value)) return 'an object'
  checkNames(value, path, fields)
  for (const [name, field] of Object.entries(value)) {
    if (field !== undefined) checkOption(field, `${path}.${name}`, fields[name]!)
  }
  return undefined
}

function checkOption(value: unknown, path: string, check: Check): void {
  const expected = check(value, path)
  if (expected === undefined) return
  throw new TypeError(`createKubeServer: option ${path} must be ${expected}${describeReceived(value)}`)
}

/** Formats an invalid value for an error message. Omits objects and multi-line strings, which may hold tokens or keys. */
function describeReceived(value: unknown): string {
  if (typeof value === 'string') return value.includes('\n') ? '' : `, got "${value}"`
  if (Array.isArray(value)) return value.some(isObject) ? '' : `, got [${value.join(', ')}]`
  return isObject(value) ? '' : `, got ${String(value)}`
}

const isString: Check = (value) => (typeof value === 'string' ? undefined : 'a string')

const checkCustomKind: Check = (value, path) =>
  checkFields(value, path, {
    apiVersion: isString,
    kind: isString,
    plural: isString,
    namespaced: isBoolean,
    status: isBoolean,
  })

const checks: Readonly<Record<keyof KubeServerOptions, Check>> = {
  preset: (value) => (value === 'kind' ? undefined : "'kind'"),
  storage: (value) => (hasMethods(value, ['get', 'range', 'txn', 'watch', 'compact']) ? undefined : 'a KV'),
  clock: (value) =>
    hasMethods(value, ['now', 'setTimeout', 'clearTimeout']) ? undefined : 'a clock {now, setTimeout, clearTimeout}',
  featureGates: (value) =>
    isObject(value) && Object.values(value).every((gate) => typeof gate === 'boolean')
      ? undefined
      : 'an object of booleans by gate name',
  emulatedVersion: (value) =>
    (emulatedVersions as readonly unknown[]).includes(value) ? undefined : `one of ${emulatedVersions.join(', ')}`,
  tuning: (value, path) => checkFields(value, path, tuningChecks),
  controllers: (value) =>
    Array.isArray(value) && value.every((name) => (CONTROLLERS as readonly unknown[]).includes(name))
      ? undefined
      : `a list of ${CONTROLLERS.join(', ')}`,
  admissionPlugins: (value, path) => checkFields(value, path, pluginChecks),
  minRequestTimeoutSeconds: (value) =>
    Number.isFinite(value) && (value as number) > 0 ? undefined : 'a number of seconds > 0',
  serviceClusterIPRange: (value) =>
    typeof value === 'string' && parseClusterRanges(value) !== undefined
      ? undefined
      : 'one CIDR per IP family with 8 to 2^64 addresses, such as 10.96.0.0/12 or 10.96.0.0/12,fd00::/108',
  journalLimit: (value) => (Number.isInteger(value) && (value as number) > 0 ? undefined : 'a positive integer'),
  cluster: (value, path) =>
    isObject(value) && !Array.isArray(value)
      ? checkFields(value, path, clusterChecks)
      : isBoolean(value, path) && 'a boolean or an object',
  customKinds: (value, path) => {
    if (!Array.isArray(value)) return 'a list of {apiVersion, kind}'
    for (const [index, entry] of value.entries()) checkOption(entry, `${path}[${index}]`, checkCustomKind)
    return undefined
  },
  seed: (value) => (Number.isSafeInteger(value) ? undefined : 'an integer'),
  journalBodies: isBoolean,
  allowForeignReset: isBoolean,
  coldCaches: isBoolean,
  allowPrivileged: isBoolean,
  clientCA: isPem,
  // Throw here, because the usual message could quote the key.
  serviceAccountSigningKey: (value, path) => {
    if (typeof value === 'string' && parseSigningKey(value)) return undefined
    throw new TypeError(
      `createKubeServer: option ${path} must be the text of ${EXPECTED_SIGNING_KEY}, not a path. Browsers cannot use it`,
    )
  },
  debug: isBoolean,
  initialResourceVersion: (value) =>
    Number.isInteger(value) && (value as number) > 0 && (value as number) <= 2 ** 52
      ? undefined
      : 'an integer from 1 to 2^52',
  user: (value, path) =>
    typeof value === 'function' || isUser(value, path) ? undefined : 'a user {username, groups} or a function',
  // The path leaves out the token, which may be a secret.
  tokens: (value, path) =>
    isObject(value) && Object.values(value).every((user) => isUser(user, `${path}[…]`))
      ? undefined
      : 'an object of users {username, groups} by token',
  anonymousAuth: isBoolean,
  audit: (value, path) => {
    if (!isObject(value))
      return (LEVELS as readonly unknown[]).includes(value) ? undefined : `a policy or one of ${LEVELS.join(', ')}`
    checkPolicyFields(`createKubeServer: ${path}`, value)
    const [error] = validatePolicy(value)
    return error && `an audit policy (${error.message})`
  },
  webhooks: (value) =>
    isObject(value) && Object.values(value).every((target) => typeof target === 'function' || isOrigin(target))
      ? undefined
      : 'an object of functions and origins by service (pass fetch handlers as webhookHandlers)',
  webhookHandlers: checkWebhookHandlers,
  authorize: (value) => (value === 'rbac' || typeof value === 'function' ? undefined : "'rbac' or a function"),
}

/** Says where an unknown option belongs, if that is known. */
function adviceFor(name: string): string | undefined {
  // axios and `KubeClient` spell theirs `baseURL`.
  if (name === 'baseURL' || name === 'baseUrl') {
    const spelling = name === 'baseURL' ? ', with a lowercase "rl"' : ''
    return `a server by itself has no address to match. setupKubeServer(), kubeHandlers() and the fixture accept baseUrl${spelling}`
  }
  if (/^(loads?|objects|crds)$/i.test(name))
    return 'call load() on the server. Only the kubeOptions of the vitest and Playwright fixtures accept load'
  const nested = Object.entries({ tuning: tuningChecks, cluster: clusterChecks, admissionPlugins: pluginChecks })
  const parent = nested.find(([, fields]) => Object.hasOwn(fields, name))?.[0]
  return parent && `pass it as { ${parent}: { ${name}: … } }`
}

/** Throws a TypeError unless `options` is an object that has only server options, and those in `ownNames`. */
export function checkServerOptionNames(caller: string, options: unknown, ownNames: object = {}): void {
  checkOptionNames(caller, options as object, { ...ownNames, ...checks }, adviceFor)
}

/** Throws a TypeError that names the first option that is wrong or unknown. */
export function checkOptions(options: KubeServerOptions): void {
  checkServerOptionNames('createKubeServer', options)
  if (options.storage !== undefined && options.initialResourceVersion !== undefined) {
    throw new TypeError(
      'createKubeServer: option initialResourceVersion cannot be combined with storage; use new MemoryKV({ initialRevision })',
    )
  }
  for (const [name, value] of Object.entries(options)) {
    if (value !== undefined) checkOption(value, name, checks[name as keyof KubeServerOptions])
  }
  const { webhooks = {}, webhookHandlers = {} } = options
  const repeated = Object.keys(webhookHandlers).find((key) => Object.hasOwn(webhooks, key))
  if (repeated !== undefined) {
    throw new TypeError(`createKubeServer: options webhooks and webhookHandlers both have ${repeated}; remove one`)
  }
}
