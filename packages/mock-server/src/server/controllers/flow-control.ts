import type { Clock, Gauge, KubeObject, KV, MetricsRegistry } from '@freshread/core'
import { goQuote } from '@freshread/core/apiserver'
import { ComponentClient, type LoopbackClient } from '../loopback-client.ts'
import { fieldsAt, listAt, numberAt, stringAt, stringsAt, type Fields } from '../../apiserver/resources/fields.ts'
import { API_SERVER, type UserInfo } from '../../lib/auth/users.ts'
import { timestamp } from '../../apiserver/resources/system-fields.ts'
import type { ResponseHeaders } from '../../apiserver/wire/headers.ts'
import type { RequestInfo } from '../../apiserver/wire/request-info.ts'
import { ObjectFollower } from './object-follower.ts'
import { onceAtATime } from './once-at-a-time.ts'

const GROUP = 'flowcontrol.apiserver.k8s.io'
const MANAGER = 'api-priority-and-fairness-config-consumer-v1'
const CATCH_ALL = 'catch-all'
/**
 * The server's concurrency limit: the sum of the defaults of `--max-requests-inflight` and
 * `--max-mutating-requests-inflight`.
 */
const SEATS = 600

type FlowObjects = ObjectFollower<'flowschemas' | 'prioritylevelconfigurations'>

/**
 * Assigns each request to a FlowSchema and a priority level, and maintains each FlowSchema's `Dangling` condition
 * (`pkg/util/flowcontrol/apf_controller.go`). Requests are never queued or rejected.
 */
export class FlowControl {
  readonly #objects: FlowObjects
  readonly #client: ComponentClient
  readonly #clock: Clock
  /** The usable FlowSchemas in matching order. Rebuilt by the first request after a change. */
  #schemas: readonly KubeObject[] | undefined
  /** Whether both resources are listed. Until then, a FlowSchema's priority level may only seem to be missing. */
  #isListed = false
  #stops = 0
  readonly #scheduleSync: () => void = onceAtATime(() => this.#syncConditions())

  constructor(loopback: LoopbackClient, clock: Clock) {
    this.#client = new ComponentClient(loopback, 'kube-apiserver', API_SERVER)
    this.#clock = clock
    const resources = { flowschemas: { group: GROUP }, prioritylevelconfigurations: { group: GROUP } }
    this.#objects = new ObjectFollower(clock, loopback.registry, resources, () => this.#changed())
  }

  async start(kv: KV): Promise<void> {
    this.stop()
    const stops = this.#stops
    await this.#objects.start(kv)
    if (stops !== this.#stops) return
    this.#isListed = true
    this.#scheduleSync()
  }

  stop(): void {
    this.#stops++
    this.#isListed = false
    this.#objects.stop()
  }

  /** The response headers that identify the request's FlowSchema and priority level. */
  headersOf(user: UserInfo, info: RequestInfo): ResponseHeaders {
    const schema = this.#schemaOf(user, info)
    const level = schema && this.#levelOf(schema)
    return {
      'x-kubernetes-pf-flowschema-uid': schema?.metadata.uid ?? '',
      'x-kubernetes-pf-prioritylevel-uid': level?.metadata.uid ?? '',
    }
  }

  /** Counts a request that `control.throttle` has refused. The reason is that of a priority level without queues. */
  countRejection(metrics: MetricsRegistry, user: UserInfo, info: RequestInfo): void {
    const schema = this.#schemaOf(user, info)
    const rejections = metrics.counter({
      name: 'apiserver_flowcontrol_rejected_requests_total',
      help: 'Requests that flow control has refused.',
      labelNames: ['flow_schema', 'priority_level', 'reason'],
      stability: 'BETA',
    })
    const flow = {
      flow_schema: schema?.metadata.name ?? CATCH_ALL,
      priority_level: schema ? levelName(schema) : CATCH_ALL,
    }
    rejections.labels({ ...flow, reason: 'concurrency-limit' }).inc()
  }

  #schemaOf(user: UserInfo, info: RequestInfo): KubeObject | undefined {
    const schemas = (this.#schemas ??= this.#sortedSchemas())
    return schemas.find((one) => matches(one, user, info)) ?? this.#objects.of('flowschemas').get(CATCH_ALL)
  }

  #levelOf(schema: KubeObject): KubeObject | undefined {
    return this.#objects.of('prioritylevelconfigurations').get(levelName(schema))
  }

  /** Sorts the FlowSchemas by precedence, and omits those whose priority level does not exist. */
  #sortedSchemas(): readonly KubeObject[] {
    const usable = [...this.#objects.of('flowschemas').values()].filter((schema) => this.#levelOf(schema) !== undefined)
    const precedence = (schema: KubeObject): number => numberAt(fieldsAt(schema, 'spec'), 'matchingPrecedence') ?? 0
    return usable.sort((a, b) => precedence(a) - precedence(b))
  }

  /**
   * Sets the metrics for each priority level's nominal, lower and upper seat limits (upstream's
   * `finishQueueSetReconfigsLocked`).
   */
  measure(metrics: MetricsRegistry): void {
    const { nominal, lower, upper } = metrics.shared(limitMetrics)
    const levels = [...this.#objects.of('prioritylevelconfigurations')].map(([name, level]) => {
      const spec = fieldsAt(level, 'spec')
      const limits = fieldsAt(spec, spec?.['type'] === 'Exempt' ? 'exempt' : 'limited')
      return { name, limits, shares: numberAt(limits, 'nominalConcurrencyShares') ?? 0 }
    })
    const sum = levels.reduce((total, { shares }) => total + shares, 0)
    for (const { name, limits, shares } of levels) {
      const seats = Math.ceil((SEATS * shares) / Math.max(sum, 1))
      const lent = Math.round((seats * (numberAt(limits, 'lendablePercent') ?? 0)) / 100)
      const borrowing = numberAt(limits, 'borrowingLimitPercent')
      const labels = { priority_level: name }
      nominal.labels(labels).set(seats)
      lower.labels(labels).set(seats - lent)
      upper.labels(labels).set(seats + (borrowing === undefined ? SEATS : Math.round((seats * borrowing) / 100)))
    }
  }

  #changed(): void {
    this.#schemas = undefined
    this.#scheduleSync()
  }

  /** Updates each FlowSchema's `Dangling` condition if it is out of date. */
  async #syncConditions(): Promise<void> {
    for (const schema of this.#objects.of('flowschemas').values()) {
      if (!this.#isListed) return
      const wanted = dangling(levelName(schema), this.#levelOf(schema) !== undefined)
      const current = listAt(fieldsAt(schema, 'status'), 'conditions').find(({ type }) => type === wanted.type)
      if (current?.['status'] === wanted.status && current['message'] === wanted.message) continue
      const { name } = schema.metadata
      const condition = { ...wanted, lastTransitionTime: timestamp(this.#clock) }
      const body = {
        kind: 'FlowSchema',
        apiVersion: `${GROUP}/v1`,
        metadata: { name },
        status: { conditions: [condition] },
      }
      const url = `/apis/${GROUP}/v1/flowschemas/${name}/status?fieldManager=${MANAGER}&force=true`
      await this.#client.send('PATCH', url, body, 'application/apply-patch+yaml')
    }
  }
}

/** The seat limit gauges (`pkg/util/flowcontrol/metrics/metrics.go: SetPriorityLevelConfiguration`). */
function limitMetrics(metrics: MetricsRegistry): Readonly<Record<'nominal' | 'lower' | 'upper', Gauge>> {
  const limit = (name: string, stability: 'ALPHA' | 'BETA', help: string): Gauge =>
    metrics.gauge({
      name: `apiserver_flowcontrol_${name}_limit_seats`,
      help,
      stability,
      labelNames: ['priority_level'],
    })
  return {
    nominal: limit('nominal', 'BETA', 'Requests that each priority level can run at once.'),
    lower: limit('lower', 'ALPHA', 'Concurrency limit of each priority level after maximum lending.'),
    upper: limit('upper', 'ALPHA', 'Concurrency limit of each priority level after maximum borrowing.'),
  }
}

function levelName(schema: KubeObject): string {
  return stringAt(fieldsAt(fieldsAt(schema, 'spec'), 'priorityLevelConfiguration'), 'name')
}

function dangling(level: string, found: boolean): { readonly type: string; status: string; message: string } & Fields {
  const text = `This FlowSchema references the PriorityLevelConfiguration object named ${goQuote(level)}`
  return {
    type: 'Dangling',
    status: found ? 'False' : 'True',
    reason: found ? 'Found' : 'NotFound',
    message: found ? `${text} and it exists` : `${text} but there is no such object`,
  }
}

/** Whether a FlowSchema matches a request (`pkg/util/flowcontrol/rule.go: matchesFlowSchema`). */
function matches(schema: KubeObject, user: UserInfo, info: RequestInfo): boolean {
  return listAt(fieldsAt(schema, 'spec'), 'rules').some((rule) => {
    if (!listAt(rule, 'subjects').some((subject) => isSubject(user, subject))) return false
    return info.isResourceRequest
      ? listAt(rule, 'resourceRules').some((one) => matchesResource(one, info))
      : listAt(rule, 'nonResourceRules').some((one) => matchesPath(one, info))
  })
}

function isSubject({ username, groups }: UserInfo, subject: Fields): boolean {
  switch (subject['kind']) {
    case 'User': {
      const name = stringAt(fieldsAt(subject, 'user'), 'name')
      return name === '*' || name === username
    }
    case 'Group': {
      const name = stringAt(fieldsAt(subject, 'group'), 'name')
      return name === '*' || groups.includes(name)
    }
    case 'ServiceAccount': {
      const account = fieldsAt(subject, 'serviceAccount')
      const [namespace, name] = [stringAt(account, 'namespace'), stringAt(account, 'name')]
      const prefix = `system:serviceaccount:${namespace}:`
      return name === '*' ? username.startsWith(prefix) : username === prefix + name
    }
    default:
      return false
  }
}

function matchesResource(rule: Fields, info: RequestInfo): boolean {
  const resource = info.subresource === '' ? info.resource : `${info.resource}/${info.subresource}`
  return (
    has(rule, 'verbs', info.verb) &&
    has(rule, 'resources', resource) &&
    has(rule, 'apiGroups', info.apiGroup) &&
    (info.namespace === '' ? rule['clusterScope'] === true : has(rule, 'namespaces', info.namespace))
  )
}

function matchesPath(rule: Fields, { verb, path }: RequestInfo): boolean {
  if (!has(rule, 'verbs', verb)) return false
  return stringsAt(rule, 'nonResourceURLs').some((url) => {
    if (url === '*' || url === path) return true
    const prefix = url.replace(/\*$/, '')
    return path.startsWith(prefix.endsWith('/') ? prefix : `${prefix}/`)
  })
}

/** Whether a list in the rule contains `value`. `*` is a wildcard only if it is the list's only element. */
function has(rule: Fields, list: string, value: string): boolean {
  const values = stringsAt(rule, list)
  return (values.length === 1 && values[0] === '*') || values.includes(value)
}
