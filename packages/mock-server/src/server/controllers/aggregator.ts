import type { Clock, KubeObject, KV } from '@freshread/core'
import { goQuote } from '@freshread/core/apiserver'
import { compareKubeVersions } from '../../apiserver/apiextensions/kube-version.ts'
import { ComponentClient, type LoopbackClient } from '../loopback-client.ts'
import { fieldsAt, isSet, listAt, numberAt, stringAt, type Fields } from '../../apiserver/resources/fields.ts'
import type { AggregatedGroup } from '../../apiserver/resources/registry.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import { timestamp } from '../../apiserver/resources/system-fields.ts'
import { API_SERVER } from '../../lib/auth/users.ts'
import { ObjectFollower } from './object-follower.ts'
import { onceAtATime } from './once-at-a-time.ts'

const GROUP = 'apiregistration.k8s.io'
/** The resources that determine whether an APIService's backend is reachable. */
const BACKENDS = new Set(['services', 'endpointslices'])

interface Condition extends Fields {
  readonly status: 'True' | 'False'
  readonly reason: string
  readonly message: string
}

/**
 * Adds the groups of remote APIServices to discovery, and maintains their `Available` condition
 * (`kube-aggregator: pkg/controllers/status/remote`). The mock never connects to an extension API server, so the
 * condition stays False unless `assumesBackends` is set.
 */
export class Aggregator {
  readonly #loopback: LoopbackClient
  readonly #client: ComponentClient
  readonly #clock: Clock
  readonly #objects: ObjectFollower<'apiservices'>
  readonly #scheduleSync: () => void = onceAtATime(() => this.#syncConditions())
  readonly #assumesBackends: boolean
  #aggregates = false

  /**
   * @param assumesBackends if true, an APIService with ready endpoints is marked as available. The cluster option
   * `mode: 'chart'` sets this. Discovery and routing still ignore that APIService, because an unreachable group makes
   * clients report errors.
   */
  constructor(loopback: LoopbackClient, clock: Clock, assumesBackends: boolean) {
    this.#assumesBackends = assumesBackends
    this.#loopback = loopback
    this.#client = new ComponentClient(loopback, 'kube-apiserver', API_SERVER)
    this.#clock = clock
    this.#objects = new ObjectFollower(clock, loopback.registry, { apiservices: { group: GROUP } }, () =>
      this.#changed(),
    )
  }

  async start(kv: KV): Promise<void> {
    await this.#objects.start(kv)
  }

  stop(): void {
    this.#objects.stop()
  }

  /** Called after each write to this server. Rechecks availability if a Service or EndpointSlice changed. */
  afterWrite({ resource }: Resource): void {
    if (this.#aggregates && BACKENDS.has(resource)) this.#scheduleSync()
  }

  #changed(): void {
    const { registry } = this.#loopback
    const services = [...this.#objects.of('apiservices').values()].map(fieldsOf)
    const aggregates = services.some(
      ({ group, version, remote }) => remote || (group !== '' && registry.resources(group, version).length === 0),
    )
    if (!this.#assumesBackends && (aggregates || this.#aggregates))
      registry.aggregate(aggregates ? inGroups(services) : undefined)
    this.#aggregates = aggregates
    if (aggregates) this.#scheduleSync()
  }

  async #syncConditions(): Promise<void> {
    for (const service of this.#objects.of('apiservices').values()) {
      const backend = fieldsAt(fieldsAt(service, 'spec'), 'service')
      if (backend === undefined) continue
      const wanted = await this.#availability(service, backend)
      const conditions = listAt(fieldsAt(service, 'status'), 'conditions')
      const current = conditions.find(({ type }) => type === 'Available')
      if (current?.['reason'] === wanted.reason && current['message'] === wanted.message) continue
      const since = current?.['status'] === wanted.status ? current['lastTransitionTime'] : timestamp(this.#clock)
      const others = conditions.filter((condition) => condition !== current)
      const status = { conditions: [...others, { type: 'Available', ...wanted, lastTransitionTime: since }] }
      const url = `/apis/${GROUP}/v1/apiservices/${service.metadata.name}/status`
      await this.#client.send('PUT', url, { ...service, status })
    }
  }

  async #availability({ metadata, spec }: KubeObject & { spec?: Fields }, backend: Fields): Promise<Condition> {
    const [namespace, name, port] = [stringAt(backend, 'namespace'), stringAt(backend, 'name'), backend['port'] ?? 443]
    const where = `service/${name} in ${goQuote(namespace)}`
    const unavailable = (reason: string, message: string): Condition => ({ status: 'False', reason, message })
    const service = (await this.#stored('', 'services', namespace)).find((one) => one.metadata.name === name)
    if (service === undefined) return unavailable('ServiceNotFound', `${where} is not present`)
    const of = fieldsAt(service, 'spec')
    if (of?.['type'] === 'ClusterIP') {
      const found = listAt(of, 'ports').find((one) => one['port'] === port)
      if (found === undefined)
        return unavailable('ServicePortError', `${where} is not listening on port ${String(port)}`)
      const slices = (await this.#stored('discovery.k8s.io', 'endpointslices', namespace)).filter(
        ({ metadata: { labels } }) => labels?.['kubernetes.io/service-name'] === name,
      )
      if (slices.length === 0) return unavailable('EndpointsNotFound', `cannot find endpointslices for ${where}`)
      const portName = stringAt(found, 'name')
      if (!slices.some((slice) => isReady(slice, portName))) {
        const text = `endpointslices for ${where} have no addresses with port name ${goQuote(portName)}`
        return unavailable('MissingEndpoints', text)
      }
    }
    const host = of?.['type'] === 'ExternalName' ? stringAt(of, 'externalName') : stringAt(of, 'clusterIP')
    if (host === 'None') return unavailable('FailedDiscoveryCheck', 'cannot route to service with ClusterIP "None"')
    if (this.#assumesBackends) return { status: 'True', reason: 'Passed', message: 'all checks passed' }
    const path = metadata.name === 'v1.' ? '/api/v1' : `/apis/${stringAt(spec, 'group')}/${stringAt(spec, 'version')}`
    const url = `https://${host.includes(':') ? `[${host}]` : host}:${String(port)}${path}`
    const why = 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
    const text = `failing or missing response from ${url}: Get ${goQuote(url)}: ${why}`
    return unavailable('FailedDiscoveryCheck', text)
  }

  async #stored(group: string, resource: string, namespace: string): Promise<readonly KubeObject[]> {
    return this.#loopback.listStored(this.#loopback.registry.preferred(group, resource)!, namespace)
  }
}

/** Whether the slice has a ready endpoint and the named port (upstream's `hasAvailableEndpoint`). */
function isReady(slice: KubeObject, portName: string): boolean {
  return (
    listAt(slice, 'endpoints').some((endpoint) => fieldsAt(endpoint, 'conditions')?.['ready'] !== false) &&
    listAt(slice, 'ports').some((port) => stringAt(port, 'name') === portName && isSet(port, 'port'))
  )
}

interface ServiceFields {
  readonly name: string
  readonly group: string
  readonly version: string
  readonly remote: boolean
  readonly groupPriority: number
  readonly versionPriority: number
}

function fieldsOf(service: KubeObject): ServiceFields {
  const spec = fieldsAt(service, 'spec')
  return {
    name: service.metadata.name ?? '',
    group: stringAt(spec, 'group'),
    version: stringAt(spec, 'version'),
    remote: isSet(spec, 'service'),
    groupPriority: numberAt(spec, 'groupPriorityMinimum') ?? 0,
    versionPriority: numberAt(spec, 'versionPriority') ?? 0,
  }
}

/** Groups APIServices and sorts them by priority (`apis/apiregistration/v1/helper: SortedByGroupAndVersion`). */
function inGroups(services: readonly ServiceFields[]): AggregatedGroup[] {
  // The input is sorted by name and this sort is stable, so equal priorities stay in name order.
  const byPriority = services.toSorted((a, b) => b.groupPriority - a.groupPriority)
  return [...Map.groupBy(byPriority, ({ group }) => group)].map(([name, versions]) => ({
    name,
    versions: versions
      .sort((a, b) => b.versionPriority - a.versionPriority || compareKubeVersions(a.version, b.version))
      .map(({ version, remote }) => ({ name: version, remote })),
  }))
}
