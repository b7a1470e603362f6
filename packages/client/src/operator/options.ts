import type { KubeClient } from '../api/kube-client.ts'
import type { KubeCache } from '../cache/views/kube-cache.ts'
import type { Controller } from '../controller/controller.ts'
import { DEFAULT_DURATIONS, DURATION_RULES, type Durations, checkDurations } from '../controller/election/durations.ts'
import { SUPERVISE, type Supervisable } from '../controller/supervision.ts'
import type { Logger } from '../lib/logger.ts'
import { SIGNAL } from '../lib/signal.ts'
import {
  type Rules,
  describeValue,
  duration,
  isRecord,
  ofType,
  requireOptions,
  validateOptions,
  wholeNumber,
  withMethods,
} from '../lib/validate.ts'
import { LOG_LEVELS } from './logging.ts'
import { foreignError } from '../lib/across-copies.ts'

/** Any `Controller`. Using the class itself would make TypeScript infer `KubeObject` for each controller's objects. */
type AnyController = Pick<Controller, 'run' | 'inspect' | 'isReady'>

/** A webhook from `@freshread/client/extension`, or any other fetch-style handler with a path. */
export interface ServedWebhook {
  readonly path: string
  readonly aliases?: readonly string[] | undefined
  readonly fetch: (
    request: Request,
    host: { readonly onError: (error: unknown) => void },
  ) => Response | Promise<Response>
}

/**
 * Options of {@link runOperator}.
 *
 * Every replica loads its sources, so a missing permission shows at once instead of at the next failover. A new leader
 * catches up with one list of metadata for each informer. From its first reconcile, it sees the previous leader's
 * writes. This holds for its sources, other views of the same session, and live reads.
 *
 * A new leader also reconciles the objects that were deleted while it was a standby, and remembers at least the last
 * 10,000 of them. `reconcileMissing` may therefore run again for an object that its predecessor has handled.
 *
 * At start-up, the operator warns if a CRD's `storedVersions` has a version that `defineResource` no longer lists. To
 * check this, it reads the CRD of each defined resource that its webhooks or its client use, if RBAC allows.
 *
 * `runOperator` rejects after each of these failures:
 *
 * | Failure | Error |
 * |---|---|
 * | The Lease is lost. Running reconciles are aborted at once | The code is `ERR_LEADERSHIP_LOST`. The message includes the last failed request |
 * | A source does not load, or its watch does not open, within `syncTimeoutMs` | A `TimeoutError`. After a 403, it names the missing verb and resource |
 * | `onLeader` throws | Its error |
 * | The server keeps refusing the requests for the Lease | The message names the missing verb |
 * | A reconcile is still running two seconds after the shutdown aborted it | The message names the key. The Lease is left to expire, so that the next leader does not overlap with that reconcile |
 * | A port cannot be opened, or the webhooks have no valid certificate at the start | The message names the port or the file |
 */
export interface OperatorOptions {
  /**
   * The name of the Lease. Replicas with the same name take turns, or share the shards.
   *
   * This name and the client's namespace should match the values in `operatorManifests`. The operator needs them to
   * find its webhook configurations when webhooks are called without their Service, such as on a local port.
   */
  readonly name: string
  /**
   * Creates the controllers. `runOperator` runs them, and closes the cache when it ends. With `webhooks`, you can omit
   * this option or return an empty array.
   */
  readonly controllers: (context: {
    readonly kube: KubeClient
    readonly cache: KubeCache
  }) => readonly AnyController[] | Promise<readonly AnyController[]>
  /**
   * Serves `/livez`, `/readyz`, `/healthz` and `/metrics`, without authentication. Default: no server.
   *
   * | Problem | `/livez` | `/healthz` | `/readyz` |
   * |---|---|---|---|
   * | A reconcile ignores its signal, after its timeout or while its shard should move | 503 | 503 | 503 |
   * | A source's cache has been closed | 503 | 503 | 503 |
   * | `controllers` has not returned within `syncTimeoutMs` | 503 | 200 | 503 |
   * | A watch is failing, or reconciles have waited 30 seconds for one | 200 | 503 | 503 |
   * | The sources are still loading, or the operator is shutting down | 200 | 200 | 503 |
   * | The last request for a Lease failed, or one of `readyChecks` fails | 200 | 200 | 503 |
   * | The last reconcile of some key threw the `KubeError` of a missing permission | 200 | 200 | 503 |
   * | The watch of one namespace fails, in a view with `namespaceSelector` | 200 | 200 | 200 |
   *
   * The option `webhooks` changes the column of `/readyz`. A 401 or 403 fails `/readyz` only if it concerns the
   * operator's own identity, and not a tenant's. An access review checks a missing permission every five seconds, so
   * the operator is ready soon after you grant it.
   *
   * No probe detects a frozen watch cache in the API server while the operator has no write to wait for. The watch stays
   * open and delivers nothing, so the operator looks idle.
   *
   * | Prefix | Metrics |
   * |---|---|
   * | `controller_runtime_` | `reconcile_total`, `reconcile_errors_total`, `reconcile_timeouts_total`, `reconcile_time_seconds`, `active_workers`, `max_concurrent_reconciles` |
   * | `controller_runtime_webhook_` | `requests_total`, `requests_in_flight`, `latency_seconds` |
   * | `workqueue_` | `depth`, `adds_total`, `retries_total`, `queue_duration_seconds`, `work_duration_seconds`, `unfinished_work_seconds`, `longest_running_processor_seconds` |
   * | `leader_election_` | `master_status` |
   * | `rest_client_` | `requests_total` |
   * | `freshread_` | `cache_reads_total`, `cache_wait_duration_seconds`, `events_dropped_total`, `keys_skipped_total` (queued keys of other replicas), `webhook_errors_total` |
   *
   * The default process metrics of prom-client are there too.
   *
   * The label `controller` is the controller's `name`. If several controllers have the same name, the later ones get the
   * suffixes `-2`, `-3` and so on.
   */
  readonly port?: number | undefined
  /** The address on which `port` is opened, such as `127.0.0.1`. Default: all interfaces. */
  readonly host?: string | undefined
  /**
   * Logs lifecycle events, the client's warnings, and each failure with the fields `err`, `controller` and `key`. Each
   * reconcile gets a child logger. While the operator runs, the logger replaces the `warn` function of the client's
   * session.
   *
   * The start, each change of a Lease's holder and the shutdown are logged as `info`. Warnings from the client and the
   * API server are logged as `warn`, and failures as `error`. Each method receives `(fields, message)`. winston expects
   * the opposite order, so it needs a wrapper.
   *
   * Default: only warnings are logged, through `warn`, and a reconcile's `logger` is `undefined`. Warnings about your
   * own code include the stack.
   */
  readonly logger?: Logger | undefined
  /**
   * Returns text in Prometheus's format, which is added to `/metrics`. A metric in it replaces the operator's metric of
   * the same name. If the function throws or takes over three seconds, the failure is logged and its text is left out.
   *
   * @example
   * ```ts
   * metrics: () => register.metrics()
   * ```
   */
  readonly metrics?: (() => string | Promise<string>) | undefined
  /**
   * Functions that run for each request of `/readyz`. A check fails that probe if it throws, returns `false` or takes
   * over a second, after which its signal aborts. The response names the check, and only the log has its error.
   */
  readonly readyChecks?: Readonly<Record<string, (signal: AbortSignal) => unknown>> | undefined
  /**
   * The timing and namespace of the Leases. To survive a restart of the API server, set `renewDeadlineMs` longer than
   * the restart takes, and `leaseDurationMs` longer still. Failover from a killed replica then also takes that long. If
   * replicas differ in `retryPeriodMs` by a factor of three or more, shards may move back and forth.
   *
   * From Kubernetes 1.38, a lagging watch cache delays the election's requests, so `renewDeadlineMs: 5000` does not
   * survive a lag of four seconds. Under a frozen cache, an operator with the default times keeps its Lease, but a
   * change can wait over half a minute. With the alpha gate `ConsistentListFromCacheSkipTimeoutFallback`, it loses the
   * Lease. While a controller waits for a lagging cache, the operator keeps renewing its Lease, and passes its liveness
   * probe.
   *
   * `false` is for development: this process uses no Lease, ignores `shards`, and starts all the work immediately.
   */
  readonly leaderElection?:
    | false
    | {
        /** Milliseconds that other replicas wait after the last renewal. Default 15,000. */
        readonly leaseDurationMs?: number | undefined
        /** Milliseconds for which a replica retries a renewal. Default 10,000. */
        readonly renewDeadlineMs?: number | undefined
        /** Milliseconds between attempts. Default 2,000. */
        readonly retryPeriodMs?: number | undefined
        /** Default: the client's namespace. */
        readonly namespace?: string | undefined
      }
    | undefined
  /**
   * Work that runs on only one replica at a time. It starts when this replica has become the leader and has caught up.
   * Its signal aborts when the shutdown begins or the Lease is lost. The function then has `gracePeriodMs` to finish,
   * and the Lease is not released until it finishes. If it returns early, the operator continues. If it throws,
   * `runOperator` rejects.
   *
   * With `shards`, the leader is the replica that holds shard 0. The signal also aborts when that shard moves, so one
   * process may call the function several times.
   */
  readonly onLeader?:
    | ((signal: AbortSignal, context: { readonly kube: KubeClient; readonly cache: KubeCache }) => unknown)
    | undefined
  /**
   * The operator's client. Default: `connect()`.
   *
   * In a test, a controller's `whenIdle()` also waits for the replica's first attempt to become the leader.
   */
  readonly client?: KubeClient | undefined
  /** Stops the operator, as SIGINT and SIGTERM do. */
  readonly signal?: AbortSignal | undefined
  /**
   * Milliseconds that the controllers' sources may take to sync. The operator also fails if the server refuses its
   * attempts to acquire a Lease for this long.
   * @default 120000
   */
  readonly syncTimeoutMs?: number | undefined
  /**
   * Milliseconds that running reconciles get to finish before their signal aborts, at shutdown or when their shard
   * moves. Keep it ten seconds below the pod's `terminationGracePeriodSeconds`.
   * @default 20000
   */
  readonly gracePeriodMs?: number | undefined
  /**
   * Divides the keys among all replicas, in this many parts: 128 at most. Default: one replica reconciles all keys. If
   * two controllers have the same key, it is in the same shard for both.
   *
   * A hash of the key chooses its shard, and the replicas divide the shards evenly. Shards move within about seven
   * seconds when a replica joins or leaves, and within 30 seconds when one is killed.
   *
   * - Each replica still watches and caches every object.
   * - Keys in different shards may miss each other's writes. If several keys write to one object, protect the write
   *   with a `resourceVersion`, or use server-side apply.
   * - `enqueue()` does not reach other replicas. Change the object instead.
   *
   * Before a replica releases a shard, it lets that shard's reconciles finish, so a slow reconcile delays only its own
   * shard. The next holder catches up with the server, and then reconciles every key in the shard. Shards that move
   * together share one catch-up. A replica that loses a shard's Lease aborts that shard's reconciles, logs a warning,
   * and continues with its other shards.
   *
   * All replicas hold the main Lease `NAME` together, each with an annotation `replica.freshread.dev/ID`. If a replica
   * loses that Lease, `runOperator` rejects. Each shard has its own Lease, such as `NAME.3-of-16`. Renewing them costs
   * one write for each shard and one for each replica, every `retryPeriodMs`.
   *
   * Replicas with different values, or without the option, never work at the same time. During such an upgrade, the new
   * replicas are ready and log a warning. They start to work when the last old replica has stopped.
   *
   * All Leases have the label `freshread.dev/operator=NAME`, in which a name of over 63 characters is shortened. After
   * you change the option from 16, delete the old Leases:
   *
   * ```sh
   * kubectl delete leases -l freshread.dev/operator=NAME,freshread.dev/shards=16
   * ```
   */
  readonly shards?: number | undefined
  /**
   * Admission and conversion webhooks, which every replica serves over TLS for as long as it runs. Their errors are
   * logged. An operator with only webhooks, and no `onLeader`, uses no Lease.
   *
   * A cache may need a conversion webhook in order to sync, and the API server calls only ready pods. With webhooks,
   * `/readyz` therefore fails only for `readyChecks` and during the shutdown. Its response still lists other problems.
   *
   * During a rollout, the configurations from `operatorManifests` may list a webhook that this replica lacks. If the
   * replica has an unlisted webhook for the same requests, it assumes a rename and runs that webhook. Otherwise it
   * returns 404, and the API server applies the `failurePolicy`. Serve a webhook one release before you register it.
   */
  readonly webhooks?: readonly ServedWebhook[] | undefined
  /**
   * The port and certificate of `webhooks`. The files are read again for each new connection, so a rotation needs no
   * restart. While they are not a valid pair, the previous certificate stays in use, with a warning.
   */
  readonly webhookServer?:
    | {
        /** Default 9443. */
        readonly port?: number | undefined
        /** Default: all interfaces. */
        readonly host?: string | undefined
        /** Default `/tmp/k8s-webhook-server/serving-certs/tls.crt`. */
        readonly certFile?: string | undefined
        /** Default `/tmp/k8s-webhook-server/serving-certs/tls.key`. */
        readonly keyFile?: string | undefined
        /**
         * Milliseconds for which the port stays open after the shutdown begins, so that the cluster can remove the pod's
         * endpoint. It also stays open while reconciles finish. Reviews in flight then get `gracePeriodMs`. Default 5,000.
         * The session's clock measures it, so pass 0 in a test on fake time.
         */
        readonly shutdownDelayMs?: number | undefined
      }
    | undefined
}

type WebhookServerOptions = NonNullable<OperatorOptions['webhookServer']>

export interface WebhookSettings {
  /** The webhooks by URL path, including their aliases. */
  readonly webhooks: ReadonlyMap<string, ServedWebhook>
  readonly port: number
  readonly host?: string | undefined
  readonly certFile: string
  readonly keyFile: string
  readonly shutdownDelayMs: number
}

type ElectionOptions = Exclude<OperatorOptions['leaderElection'], false | undefined>

export interface OperatorSettings extends OperatorOptions {
  /** `undefined` if the election is turned off. */
  readonly leaderElection: (Durations & Pick<ElectionOptions, 'namespace'>) | undefined
  /** `undefined` if there are no webhooks. */
  readonly webhookServer: WebhookSettings | undefined
  readonly syncTimeoutMs: number
  readonly gracePeriodMs: number
}

/** The number of shards is limited because each costs a Lease write in every retry period. */
const MAX_SHARDS = 128
/** Leaves room for a shard's suffix within the 253 characters of a name. */
const MAX_NAME_LENGTH = 240
const DNS_LABEL = /^[a-z\d]([a-z\d-]*[a-z\d])?$/

const RULES: Rules<OperatorOptions> = {
  name: {
    expected: `a Lease name of up to ${MAX_NAME_LENGTH} lower-case letters, digits, "-" and ".", such as "my-operator"`,
    test: (value) =>
      typeof value === 'string' &&
      value.length <= MAX_NAME_LENGTH &&
      value.split('.').every((label) => DNS_LABEL.test(label)),
  },
  controllers: ofType('function'),
  port: wholeNumber(0, 65_535),
  host: { expected: 'an address such as "127.0.0.1"', test: (value) => typeof value === 'string' && value !== '' },
  logger: {
    expected: `an object with the methods ${LOG_LEVELS.join(', ')} and child, which take (fields, message) as pino's do; wrap winston or console`,
    // Reject winston, recognized by `transports`. It has the same methods, but would drop every message.
    test: (value) => withMethods(...LOG_LEVELS, 'child').test(value) && !('transports' in (value as object)),
  },
  metrics: ofType('function'),
  readyChecks: {
    expected: 'an object whose every value is a function, such as { database: () => pool.query("SELECT 1") }',
    test: (value) => isRecord(value) && Object.values(value).every((check) => typeof check === 'function'),
  },
  leaderElection: { expected: 'an object or false', test: (value) => value === false || isRecord(value) },
  onLeader: ofType('function'),
  client: { ...withMethods('resource', 'request'), expected: 'a KubeClient' },
  signal: SIGNAL,
  syncTimeoutMs: duration,
  gracePeriodMs: duration,
  shards: wholeNumber(1, MAX_SHARDS),
  webhooks: { expected: 'an array of webhooks', test: Array.isArray },
  webhookServer: { expected: 'an object', test: isRecord },
}

const WEBHOOK_SERVER_RULES: Rules<WebhookServerOptions> = {
  port: RULES.port,
  host: RULES.host,
  certFile: ofType('string'),
  keyFile: ofType('string'),
  shutdownDelayMs: duration,
}

/** The port and the paths are controller-runtime's. */
const WEBHOOK_SERVER_DEFAULTS = {
  port: 9443,
  certFile: '/tmp/k8s-webhook-server/serving-certs/tls.crt',
  keyFile: '/tmp/k8s-webhook-server/serving-certs/tls.key',
  shutdownDelayMs: 5000,
}

const ELECTION_RULES: Rules<ElectionOptions> = {
  ...DURATION_RULES,
  namespace: {
    expected: 'the name of a namespace',
    test: (value) => typeof value === 'string' && DNS_LABEL.test(value),
  },
}

/** @throws TypeError for a missing, unknown or invalid option */
export function resolveOperatorSettings(given: OperatorOptions): OperatorSettings {
  const options = validateOptions('runOperator', given, RULES)
  const webhookServer = resolveWebhookServer(options)
  requireOptions('runOperator', options, webhookServer ? ['name'] : ['name', 'controllers'])
  const { controllers = () => [], syncTimeoutMs = 120_000, gracePeriodMs = 20_000 } = options
  const leaderElection = options.leaderElection === false ? undefined : resolveElection(options.leaderElection)
  const shards = leaderElection && options.shards
  return { ...options, controllers, syncTimeoutMs, gracePeriodMs, leaderElection, shards, webhookServer }
}

function resolveWebhookServer({ webhooks: list, webhookServer }: OperatorOptions): WebhookSettings | undefined {
  if (webhookServer && !list) throw new TypeError('runOperator: option "webhookServer" needs "webhooks"')
  const given = validateOptions('runOperator: webhookServer', webhookServer, WEBHOOK_SERVER_RULES)
  if (!list?.length) return undefined
  const webhooks = new Map<string, ServedWebhook>()
  for (const [index, webhook] of list.entries()) {
    if (!withMethods('fetch').test(webhook) || typeof webhook.path !== 'string' || !webhook.path.startsWith('/')) {
      const expected = 'a webhook, with a "fetch" function and a "path" that starts with "/"'
      throw new TypeError(`runOperator: item ${index} of "webhooks" must be ${expected}, got ${describeValue(webhook)}`)
    }
    if (webhooks.has(webhook.path)) {
      throw new TypeError(
        `runOperator: two webhooks have the path ${webhook.path}; remove one, or give it another "name"`,
      )
    }
    webhooks.set(webhook.path, webhook)
  }
  for (const webhook of list) {
    for (const alias of webhook.aliases ?? []) if (!webhooks.has(alias)) webhooks.set(alias, webhook)
  }
  return { ...WEBHOOK_SERVER_DEFAULTS, ...(given as Partial<WebhookSettings>), webhooks }
}

function resolveElection(given: ElectionOptions | undefined): OperatorSettings['leaderElection'] {
  const owner = 'runOperator: leaderElection'
  const election = { ...DEFAULT_DURATIONS, ...(validateOptions(owner, given, ELECTION_RULES) as Partial<Durations>) }
  checkDurations(owner, election)
  return election
}

/** Checks the result of `controllers`, and gives each controller a name of its own for metrics and messages. */
export function nameControllers(
  controllers: readonly AnyController[],
  mayBeEmpty: boolean,
): Map<string, Controller & Supervisable> {
  const expected = 'runOperator: "controllers" must return an array of one or more different Controllers'
  if (!Array.isArray(controllers)) throw new TypeError(`${expected}, got ${describeValue(controllers)}`)
  if (controllers.length === 0 && !mayBeEmpty) throw new TypeError(`${expected}, got an empty one`)
  const named = new Map<string, Controller & Supervisable>()
  for (const [index, controller] of (controllers as readonly (Controller & Supervisable)[]).entries()) {
    if (!withMethods('run', 'inspect').test(controller)) {
      throw new TypeError(`${expected}; item ${index} is ${describeValue(controller)}`)
    }
    if (!(SUPERVISE in controller)) throw foreignError('a Controller', controller)
    if (controllers.indexOf(controller) < index) throw new TypeError(`${expected}; item ${index} is a repetition`)
    const { name } = controller.inspect()
    let unique = name
    for (let copy = 2; named.has(unique); copy++) unique = `${name}-${copy}`
    named.set(unique, controller)
  }
  return named
}
