import type { ApiObject, Pod } from '../../../packages/mock-server/src/cluster/framework/objects.ts'
import { sortedThroughout } from '../../../packages/mock-server/src/lib/go/order.ts'

/** The settled state of a scenario, without the values that differ from run to run. */
export interface Snapshot {
  readonly objects: readonly unknown[]
  /** The distinct Events so far, as `Kind/name type reason`. */
  readonly events: readonly string[]
}

interface Event extends ApiObject {
  involvedObject: { kind: string; name: string }
  reportingComponent: string
  type: string
  reason: string
}

const DROPPED_FIELDS = new Set([
  'uid',
  'resourceVersion',
  'managedFields',
  'creationTimestamp',
  'namespace',
  // The simulated cluster omits this annotation, which is only used for latency metrics.
  'endpoints.kubernetes.io/last-change-trigger-time',
])
const UNORDERED_FIELDS = new Set(['conditions', 'endpoints', 'addresses', 'notReadyAddresses', 'subsets', 'ports'])
const HASH_LABELS = ['pod-template-hash', 'controller.kubernetes.io/hash', 'controller-revision-hash']
const VARIABLE_TEXT: readonly (readonly [RegExp, string])[] = [
  [/\d{4}-\d\d-\d\dT[\d:]{8}Z/g, '<time>'],
  [/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g, '<uid>'],
  [/\b10(\.\d+){3}/g, '<ip>'],
  [/-\d{8}\b/g, '-<minute>'],
  [/(?<=-)[bcdfghjklmnpqrstvwxz24-9]{5}\b/g, '<random>'],
]

/**
 * Converts listed objects to a snapshot that is the same in every run.
 *
 * @param aliases maps template hashes to stable names. Pass the same map throughout a scenario
 */
export function normalize(listed: readonly object[], aliases: Map<string, string>): Snapshot {
  const all = listed as readonly ApiObject[]
  for (const { kind, metadata, ...content } of all) {
    if (kind !== 'ReplicaSet' && kind !== 'ControllerRevision') continue
    const hash = HASH_LABELS.map((label) => metadata.labels?.[label]).find(Boolean)
    if (hash) aliases.set(hash, `<hash of ${/"image":"(.*?)"/.exec(JSON.stringify(content))?.[1]}>`)
  }
  const mask = (text: string): string =>
    [...aliases, ...VARIABLE_TEXT].reduce((masked, [from, to]) => masked.replaceAll(from, to), text)

  const objects = all
    .filter(({ kind, metadata }) => kind !== 'Event' && metadata.name !== 'kube-root-ca.crt')
    .filter(({ kind, metadata }) => kind !== 'Namespace' || metadata.deletionTimestamp)
    .map((object): unknown => JSON.parse(mask(JSON.stringify(sortedThroughout(comparedPart(object)))), canonicalField))
  const events = all
    .filter((object): object is Event => object.kind === 'Event')
    // Skip the kubelet's Events, because the recording and the replay both use our simulated kubelet.
    .filter(({ reportingComponent }) => reportingComponent !== 'kubelet')
    .map(({ involvedObject: { kind, name }, type, reason }) => mask(`${kind}/${name} ${type} ${reason}`))
  return { objects: objects.sort(byJson), events: [...new Set(events)].sort() }
}

function comparedPart(object: ApiObject): object {
  const {
    apiVersion: _,
    metadata: { generation, ...metadata },
    status,
    ...rest
  } = object as ApiObject & { status?: { observedGeneration?: number } }
  if (object.kind === 'Pod') return { kind: 'Pod', metadata, ...podSummary(object as Pod) }
  // Compare only whether observedGeneration is current, because the number of generations depends on timing.
  const observedGeneration =
    status?.observedGeneration && (status.observedGeneration === generation ? 'current' : 'behind')
  return { ...rest, metadata, status: status && { ...status, observedGeneration } }
}

/** The parts of a pod that controllers and the scheduler determine. */
function podSummary({ spec, status }: Pod): object {
  const { nodeName, hostname, subdomain, affinity } = spec
  return {
    spec: {
      nodeName,
      hostname,
      subdomain,
      affinity,
      containers: spec.containers.map(({ image, env }) => ({ image, env })),
      tolerations: spec.tolerations?.filter(({ tolerationSeconds }) => tolerationSeconds !== 300),
      volumes: spec.volumes?.filter(({ projected }) => !projected),
    },
    status: {
      phase: status.phase,
      conditions: status.conditions
        ?.filter(({ type }) => ['PodScheduled', 'Ready', 'DisruptionTarget'].includes(type))
        .map(({ type, status, reason, message }) => ({ type, status, ...(type !== 'Ready' && { reason, message }) })),
    },
  }
}

function canonicalField(key: string, value: unknown): unknown {
  if (DROPPED_FIELDS.has(key) || (key === 'annotations' && JSON.stringify(value) === '{}')) return undefined
  return UNORDERED_FIELDS.has(key) && Array.isArray(value) ? value.sort(byJson) : value
}

function byJson(a: unknown, b: unknown): number {
  return JSON.stringify(a) < JSON.stringify(b) ? -1 : 1
}
