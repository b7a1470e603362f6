import type { KubeObject } from '@freshread/core'
import { aggregateMessage } from '@freshread/core/apiserver'
import { Quantity } from '../../../lib/go/quantity.ts'
import { specOf } from '../../registry/common.ts'
import { podTotal } from '../../registry/core/pod-total.ts'
import { ensureFields, fieldsAt, listAt, mapAt, stringAt, type Fields } from '../../resources/fields.ts'
import { refusal, subresourceOf, type AdmissionPlugin, type AdmissionWrite } from '../plugin.ts'

type Amounts = Readonly<Record<string, string>>

const ANNOTATION = 'kubernetes.io/limit-ranger'

/**
 * Applies the defaults of LimitRanges to pods, and enforces their limits on pods and claims
 * (`plugin/pkg/admission/limitranger`).
 */
export const limitRanger: AdmissionPlugin = {
  resources: ['pods', 'persistentvolumeclaims'],
  subresources: ['', 'resize'],
  operations: ['CREATE', 'UPDATE'],
  admit: (write) => (isClaim(write) || !isLimited(write) ? undefined : fillIn(write)),
  validate: (write) => (isLimited(write) ? enforce(write) : undefined),
}

async function fillIn(write: AdmissionWrite): Promise<void> {
  for (const range of await rangesOf(write)) applyDefaults(write.object!, range)
}

async function enforce(write: AdmissionWrite): Promise<void> {
  for (const range of await rangesOf(write)) {
    const texts = isClaim(write) ? claimErrors(write.object!, range) : podErrors(write.object!, range)
    if (texts.length > 0) throw refusal(write, aggregateMessage(texts))
  }
}

const isClaim = ({ scope }: AdmissionWrite): boolean => scope.resource.resource === 'persistentvolumeclaims'

/**
 * Whether LimitRanges apply to a write. They apply to creates, PersistentVolumeClaim updates and pod resizes. Other pod
 * updates are skipped, because they cannot change the pod's resources. Objects that are being deleted are also skipped.
 */
function isLimited(write: AdmissionWrite): boolean {
  if (!write.scope.host.admissionObjects.any('limitranges')) return false
  if (write.current?.metadata.deletionTimestamp != null) return false
  if (subresourceOf(write) === 'resize') return write.operation === 'UPDATE'
  return write.operation === 'CREATE' || isClaim(write)
}

/** Returns the `spec.limits` of each LimitRange in the namespace. */
async function rangesOf({ scope }: AdmissionWrite): Promise<readonly (readonly Fields[])[]> {
  const ranges = await scope.host.lookupAll('', 'limitranges', scope.namespace)
  return ranges.map((range) => listAt(specOf(range), 'limits'))
}

/** Sets the default requests and limits on containers that lack them, and records this in an annotation. */
function applyDefaults(pod: KubeObject, range: readonly Fields[]): void {
  const ofContainers = range.filter(({ type }) => type === 'Container')
  const merged = (field: string): Amounts => Object.assign({}, ...ofContainers.map((limit) => mapAt(limit, field)))
  const [requests, limits] = [merged('defaultRequest'), merged('default')]
  const notes: string[] = []
  for (const [list, what] of [
    ['containers', 'container'],
    ['initContainers', 'init container'],
  ] as const) {
    for (const container of listAt(specOf(pod), list)) {
      const add = (kind: 'requests' | 'limits', defaults: Amounts): void => {
        const own = mapAt(fieldsAt(container, 'resources'), kind)
        const missing = Object.keys(defaults).filter((name) => own[name] === undefined)
        if (missing.length === 0) return
        const added = Object.fromEntries(missing.map((name) => [name, defaults[name]]))
        ensureFields(container, 'resources')[kind] = { ...own, ...added }
        notes.push(`${missing.sort().join(', ')} ${kind.slice(0, -1)} for ${what} ${stringAt(container, 'name')}`)
      }
      add('requests', requests)
      add('limits', limits)
    }
  }
  if (notes.length === 0) return
  ensureFields(pod.metadata, 'annotations')[ANNOTATION] = `LimitRanger plugin set: ${notes.join('; ')}`
}

function claimErrors(claim: KubeObject, range: readonly Fields[]): string[] {
  const requests = mapAt(fieldsAt(specOf(claim), 'resources'), 'requests')
  const type = 'PersistentVolumeClaim'
  return range
    .filter((limit) => limit['type'] === type)
    .flatMap((limit) => [
      ...each(limit, 'min', (name, bound) => minimum(type, name, bound, requests, {})),
      ...each(limit, 'max', (name, bound) => maximumRequest(type, name, bound, requests)),
    ])
}

function podErrors(pod: KubeObject, range: readonly Fields[]): string[] {
  const spec = specOf(pod)
  return range.flatMap((limit) => {
    const type = stringAt(limit, 'type')
    if (type === 'Pod') return bounds(limit, type, podTotal(spec, 'requests'), podTotal(spec, 'limits'))
    if (type !== 'Container') return []
    return [...listAt(spec, 'containers'), ...listAt(spec, 'initContainers')].flatMap((container) => {
      const resources = fieldsAt(container, 'resources')
      return bounds(limit, type, mapAt(resources, 'requests'), mapAt(resources, 'limits'))
    })
  })
}

function bounds(limit: Fields, type: string, requests: Amounts, limits: Amounts): string[] {
  return [
    ...each(limit, 'min', (name, bound) => minimum(type, name, bound, requests, limits)),
    ...each(limit, 'max', (name, bound) => maximum(type, name, bound, requests, limits)),
    ...each(limit, 'maxLimitRequestRatio', (name, bound) => ratio(type, name, bound, requests, limits)),
  ]
}

function each(limit: Fields, field: string, check: (name: string, bound: string) => string | undefined): string[] {
  return Object.entries(mapAt(limit, field)).flatMap(([name, bound]) => check(name, bound) ?? [])
}

function compare(a: string, b: string): number {
  return Quantity.parse(a).compare(Quantity.parse(b))
}

function minimum(type: string, name: string, bound: string, requests: Amounts, limits: Amounts): string | undefined {
  const [request, limit] = [requests[name], limits[name]]
  const rule = `minimum ${name} usage per ${type} is ${bound}`
  if (request === undefined) return `${rule}.  No request is specified`
  if (compare(request, bound) < 0) return `${rule}, but request is ${request}`
  return limit !== undefined && compare(limit, bound) < 0 ? `${rule}, but limit is ${limit}` : undefined
}

function maximumRequest(type: string, name: string, bound: string, requests: Amounts): string | undefined {
  const request = requests[name]
  const rule = `maximum ${name} usage per ${type} is ${bound}`
  if (request === undefined) return `${rule}.  No request is specified`
  return compare(request, bound) > 0 ? `${rule}, but request is ${request}` : undefined
}

function maximum(type: string, name: string, bound: string, requests: Amounts, limits: Amounts): string | undefined {
  const [request, limit] = [requests[name], limits[name]]
  const rule = `maximum ${name} usage per ${type} is ${bound}`
  if (limit === undefined) return `${rule}.  No limit is specified`
  if (compare(limit, bound) > 0) return `${rule}, but limit is ${limit}`
  return request !== undefined && compare(request, bound) > 0 ? `${rule}, but request is ${request}` : undefined
}

function ratio(type: string, name: string, bound: string, requests: Amounts, limits: Amounts): string | undefined {
  const request = Quantity.parse(requests[name] ?? '0')
  const limit = Quantity.parse(limits[name] ?? '0')
  const rule = `${name} max limit to request ratio per ${type} is ${bound}`
  if (request.nano === 0n) return `${rule}, but no request is specified or request is 0`
  if (limit.nano === 0n) return `${rule}, but no limit is specified or limit is 0`
  const observed = Number(limit.milliValue) / Number(request.milliValue)
  return observed > Number(Quantity.parse(bound).milliValue) / 1000
    ? `${rule}, but provided ratio is ${observed.toFixed(6)}`
    : undefined
}
