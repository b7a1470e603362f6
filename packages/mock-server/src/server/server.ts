import {
  FeatureGates,
  MetricsRegistry,
  systemClock,
  type Clock,
  type FeatureName,
  type KubeObject,
  type MemoryKVSnapshot,
} from '@freshread/core'
import { MemoryAuditLog } from '../apiserver/filters/audit/audit-log.ts'
import { Authenticator } from '../apiserver/filters/authentication/authenticator.ts'
import { Backend, type RestartOptions } from './backend.ts'
import { createControl, type Control } from '../control/control.ts'
import { Exchanges } from '../control/exchanges.ts'
import { Faults } from '../control/faults.ts'
import { Journal } from '../control/journal.ts'
import { OpenStreams } from '../control/open-streams.ts'
import { AdmissionFollower } from './controllers/admission-follower.ts'
import { Aggregator } from './controllers/aggregator.ts'
import { ClusterRoleAggregationController } from './controllers/cluster-role-aggregation.ts'
import { DefinitionController } from './controllers/definition-controller.ts'
import { FlowControl } from './controllers/flow-control.ts'
import { NamespaceController } from './controllers/namespace-controller.ts'
import { PolicyStatusController } from './controllers/policy-status-controller.ts'
import { createAuthorization, RbacFollower } from './controllers/rbac.ts'
import { rbacPolicy } from './controllers/rbac-policy.ts'
import { ResourceQuotaController } from './controllers/resource-quota-controller.ts'
import { HEALTH_CHECKS, RBAC_HEALTH_CHECKS } from '../apiserver/endpoints/discovery/health.ts'
import { StorageHealth } from '../apiserver/endpoints/discovery/storage-health.ts'
import { OpenApi } from '../apiserver/endpoints/discovery/openapi.ts'
import type { DiscoverySources } from '../apiserver/endpoints/discovery/respond-discovery.ts'
import { versionInfo } from '../apiserver/endpoints/discovery/version.ts'
import type { InnerDoor } from './loopback-client.ts'
import { builtInResources } from '../apiserver/registry/catalogue.ts'
import type { KindRecord } from '../apiserver/registry/kind.ts'
import { dumpObjects, loadObjects, type LoadOptions } from './load.ts'
import type { LoadInput } from './load-source.ts'
import type { KubeServerOptions } from './options.ts'
import type { Helped, Helper, HelperAnswer } from './pipeline/helper.ts'
import { Auditor } from './pipeline/auditor.ts'
import { Pipeline } from './pipeline/pipeline.ts'
import { enabledPlugins } from '../apiserver/resources/admission-plugins.ts'
import { MutableRegistry } from '../apiserver/resources/mutable-registry.ts'
import type { Resource } from '../apiserver/resources/resource.ts'
import type { UserInfo } from '../apiserver/resources/strategy.ts'
import { ADMIN } from '../apiserver/resources/users.ts'
import type { VerbHost } from '../apiserver/scope.ts'
import { converting } from '../apiserver/storage/converting-storage.ts'
import type { KubeRequest, KubeResponse } from '../apiserver/endpoints/wire/message.ts'

const DEFAULT_JOURNAL_LIMIT = 1000
const DEFAULT_MIN_REQUEST_TIMEOUT_SECONDS = 1800

/** What is special about a server. */
export interface ServerRole {
  /** Records of the kinds that are built in. */
  readonly kinds?: readonly KindRecord[] | undefined
  /** Makes what takes over requests that take long. */
  readonly helper?: (server: Helped) => Helper
  /**
   * The server answers requests for another one: it keeps no caches, and leaves to that one what is to be done after a
   * write.
   */
  readonly helps?: VerbHost['afterWrite']
  /** A number from 0 to 1 for the times of caches. Default: by chance. */
  readonly jitter?: (() => number) | undefined
}

/** What a server is made of, in the order in which it is made. How a request goes through it: {@link Pipeline}. */
export class Server {
  readonly clock: Clock
  readonly journal: Journal
  readonly audit: MemoryAuditLog
  readonly adminToken: string
  readonly control: Control
  readonly #streams = new OpenStreams()
  readonly #backend: Backend
  readonly #flowControl: FlowControl
  readonly #pipeline: Pipeline
  readonly #door: InnerDoor
  readonly #helper: Helper | undefined
  readonly #makeReplica: () => Server
  #replica: Server | undefined
  readonly #onRestart = new Set<() => void>()
  readonly #onClose = new Set<() => void>()

  constructor(options: KubeServerOptions, { kinds, helper, helps, jitter }: ServerRole = {}) {
    const clock = (this.clock = options.clock ?? systemClock)
    const gates = new FeatureGates({ emulatedVersion: options.emulatedVersion, overrides: options.featureGates })
    for (const gate of helps === undefined ? gates.withoutEffect : [])
      console.warn(`feature gate ${gate}: known, but without effect here`)
    const registry = new MutableRegistry(builtInResources(kinds))
    const listStored = (resource: Resource, namespace: string): Promise<readonly KubeObject[]> =>
      this.#backend.listStored(resource, namespace)

    const admission = new AdmissionFollower(clock, registry)
    const { controllers = options.authorize === 'rbac' ? ['clusterrole-aggregation'] : [] } = options
    const aggregates = controllers.includes('clusterrole-aggregation')
    const isGuarded = options.authorize === 'rbac'
    const roles = new RbacFollower(clock, registry, () =>
      isGuarded && helps === undefined ? rbacPolicy(clock, aggregates) : [],
    )
    const { authorizer, escalation } = createAuthorization(options.authorize, roles)
    const lookup: VerbHost['lookup'] = (...of) => this.#backend.lookup(...of)
    const { user, tokens, anonymousAuth = true } = options
    const authenticator = new Authenticator({ clock, lookup, user, tokens, anonymousAuth })
    this.adminToken = authenticator.adminToken
    this.#makeReplica = () => {
      const known = tokens && { ...tokens, [this.adminToken]: ADMIN }
      const storage = this.#backend.kv
      return new Server({ ...options, ...(known && { tokens: known }), storage }, { kinds, jitter })
    }
    const afterWrite: VerbHost['afterWrite'] =
      helps ??
      (async (resource, object, deleted) => {
        aggregator.afterWrite(resource)
        for (const controller of running) await controller.afterWrite(resource, object, deleted)
      })
    const verbs: VerbHost = {
      clock,
      registry,
      admissionObjects: admission,
      plugins: enabledPlugins(options.admissionPlugins),
      webhooks: options.webhooks,
      storageOf: (resource) => converting(verbs, resource, this.#backend.storages.of(resource)),
      enabled: (gate) => gates.enabled(gate as FeatureName),
      emulatedMinor: Number(gates.emulatedVersion.split('.')[1]),
      watchMetrics: () => this.#backend.watchMetrics,
      minRequestTimeoutSeconds: options.minRequestTimeoutSeconds ?? DEFAULT_MIN_REQUEST_TIMEOUT_SECONDS,
      lookup,
      lookupAll: (group, resource, namespace) => this.#backend.lookupAll(group, resource, namespace),
      authenticator,
      authorizer,
      escalation,
      afterWrite(resource, object, deleted) {
        admission.afterWrite(resource, object, deleted)
        roles.afterWrite(resource, object, deleted)
        return afterWrite(resource, object, deleted)
      },
    }

    this.#door = {
      registry,
      listStored,
      countStored: (resource, namespace) => this.#backend.countStored(resource, namespace),
      handle: (request, user) => this.#pipeline.fromInside(request, user),
      settle: (definition) => definitions.settle(definition),
    }
    const definitions = new DefinitionController({
      registry,
      verbs,
      followsOnly: helps !== undefined,
      listStored,
      retireStorage: (storageKey) => this.#backend.storages.retire(storageKey),
    })
    const flowControl = new FlowControl(this.#door, clock)
    this.#flowControl = flowControl
    const aggregator = new Aggregator(this.#door, clock)
    const namespaces = controllers.includes('namespace') ? new NamespaceController(this.#door) : undefined
    const quotas = controllers.includes('resourcequota') ? new ResourceQuotaController(this.#door, clock) : undefined
    const policies = controllers.includes('validatingadmissionpolicy-status')
      ? new PolicyStatusController(this.#door, clock)
      : undefined
    const aggregation = aggregates ? new ClusterRoleAggregationController(this.#door, roles) : undefined
    const running = [definitions, namespaces, quotas, policies, aggregation].filter((one) => one !== undefined)

    const faults = new Faults(
      (error) => this.#pipeline.refuse({ headers: {}, query: '' }, error),
      (name) => registry.all().some(({ resource }) => resource === name),
    )
    this.#backend = new Backend({
      clock,
      featureGates: gates,
      tuning: options.tuning,
      registry,
      storage: options.storage,
      cached: helps === undefined,
      jitter,
      followers: [
        definitions,
        admission,
        ...(helps === undefined ? [flowControl, aggregator] : []),
        ...(isGuarded || aggregates ? [roles] : []),
      ],
      onReset: () => faults.clear(),
    })

    const health = new StorageHealth({ clock, kv: () => this.#backend.kv, ready: () => this.ready() })
    const discovery: DiscoverySources = {
      registry,
      openApi: new OpenApi(registry),
      version: versionInfo(gates.emulatedVersion),
      serverAddress: 'kubernetes.default.svc:443',
      metrics: () => this.metricsText(),
      healthMetrics: new MetricsRegistry(),
      health: health.probe,
      healthChecks: isGuarded ? RBAC_HEALTH_CHECKS : HEALTH_CHECKS,
    }

    const { journalLimit = DEFAULT_JOURNAL_LIMIT } = options
    const exchanges = options.journalBodies === true ? new Exchanges(journalLimit) : undefined
    this.journal = new Journal(journalLimit, exchanges)
    this.#helper = helper?.({ registry, kv: () => this.#backend.kv, afterWrite })
    this.audit = new MemoryAuditLog(journalLimit)
    const { audit } = options
    const auditPolicy = typeof audit === 'string' ? { rules: [{ level: audit }] } : audit
    this.#pipeline = new Pipeline({
      auditor: auditPolicy && new Auditor(auditPolicy, this.audit, clock, this.#streams),
      clock,
      journal: this.journal,
      exchanges,
      faults,
      streams: this.#streams,
      registry,
      backend: this.#backend,
      discovery,
      flowControl,
      health,
      verbs,
      helper: this.#helper,
    })

    this.control = createControl({
      clock,
      faults,
      storage: () => this.#backend,
      resources: () => registry.all(),
      caches: () => this.#backend.storages.caches(),
      compact: (revision) => this.#backend.compact(revision),
      restart: (snapshot) => this.restart({ snapshot }),
      restartCache: (resource) => this.#backend.storages.restart(resource),
      reset: async () => {
        this.#disconnect()
        await Promise.all([this.#endReplica(), this.#backend.reset()])
      },
      openWatches: () => this.openWatches,
      replica: () => this.replica,
      handle: (request) => this.handleUnseen(request),
      refuse: (request, error) => this.refuse(request, error),
      dropWatches: (filter, clean) => this.#streams.drop(filter, clean),
    })
  }

  handle(request: KubeRequest): Promise<KubeResponse> {
    return this.#pipeline.fromOutside(request)
  }

  handleUnseen(request: KubeRequest): Promise<KubeResponse> {
    return this.#pipeline.fromInside(request, ADMIN)
  }

  /**
   * Another API server before the same storage, as a control plane has several. It is made when it is first asked for, and
   * ends with this one, and with its reset.
   */
  get replica(): Server {
    return (this.#replica ??= this.#makeReplica())
  }

  async #endReplica(): Promise<void> {
    const replica = this.#replica
    this.#replica = undefined
    await replica?.close()
  }

  /** Answers a request that another server has let in. Never rejects. */
  help(request: KubeRequest, user: UserInfo): Promise<HelperAnswer> {
    return this.#pipeline.help(request, user)
  }

  /** Answers a request with an error that is thrown at it, as if the server had met it. */
  refuse(request: KubeRequest, error: Error): KubeResponse {
    return this.#pipeline.refuse(request, error)
  }

  /** Begins anew over its storage; open watches end. */
  restart(options?: RestartOptions): Promise<void> {
    this.#disconnect()
    return this.#backend.restart(options)
  }

  /**
   * Takes the storage back as if nothing had happened since; open watches end. See {@link Backend.rewind}.
   *
   * @param replica another server over the same storage
   */
  rewind(snapshot: MemoryKVSnapshot, replica?: Server): Promise<boolean> {
    this.#disconnect()
    if (replica === undefined) return this.#backend.rewind(snapshot)
    replica.#disconnect()
    return this.#backend.rewind(snapshot, replica.#backend)
  }

  /** Follows the storage no more, until it is started anew by {@link restart}. */
  rest(): Promise<void> {
    this.#disconnect()
    return this.#backend.rest()
  }

  /** The resourceVersion that each cache in use has reached, by storage key. */
  caches(): Readonly<Record<string, number>> {
    return this.#backend.storages.resourceVersions()
  }

  /** Changes that the caches have not heard of yet. */
  get pending(): number {
    return this.#backend.lagged.pending
  }

  /** Open watches of clients. */
  get openWatches(): number {
    return this.#streams.size
  }

  load(input: LoadInput, options?: LoadOptions): Promise<readonly KubeObject[]> {
    return loadObjects(this.#door, input, options)
  }

  dump(resource?: string): Promise<readonly KubeObject[]> {
    return dumpObjects(this.#door, resource)
  }

  ready(): Promise<void> {
    return this.#backend.ready()
  }

  /** Calls back when a restart or reset ends the connections of clients; answers the function that ends that. */
  onRestart(listener: () => void): () => void {
    this.#onRestart.add(listener)
    return () => this.#onRestart.delete(listener)
  }

  /** Calls back when the server is closed; answers the function that ends that. */
  onClose(listener: () => void): () => void {
    this.#onClose.add(listener)
    return () => this.#onClose.delete(listener)
  }

  #disconnect(): void {
    this.#helper?.retire()
    this.#streams.drop(undefined, true)
    for (const listener of this.#onRestart) listener()
  }

  metricsText(): string {
    this.#backend.storages.beginAll()
    this.#flowControl.measure(this.#backend.metrics)
    return this.#backend.metrics.toText()
  }

  async close(): Promise<void> {
    this.#helper?.retire()
    this.#streams.drop(undefined, true)
    for (const listener of this.#onClose) listener()
    await Promise.all([this.#endReplica(), this.#backend.close()])
  }
}
