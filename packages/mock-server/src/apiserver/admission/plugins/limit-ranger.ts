import type { KubeObject } from '@freshread/core'
import { aggregateMessage } from '@freshread/core/apiserver'
import { Quantity } from '../../../lib/go/quantity.ts'
import { specOf } from '../../registry/common.ts'
import { podTotal } from '../../registry/core/pod-total.ts'
import { assign, ensureFields, fieldsAt, listAt, mapAt, stringAt, type Fields } from '../../resources/fields.ts'
import { refusal, subresourceOf, type AdmissionPlugin, type AdmissionWrite } from '../plugin.ts'
import { annotationsOf } from '../../metadata/labels.ts'

type Amounts = Readonly<Record<string, string>>

interface Resources {
  readonly requests: Amounts
  readonly limits: Amounts
}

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
  if (write.current !== undefined) keepAnnotation(write, write.current)
}

/** The annotation describes the pod's creation, so the defaults of a resize are reported in the audit log instead. */
function keepAnnotation({ scope, object }: AdmissionWrite, current: KubeObject): void {
  const [now, before] = [annotationsOf(object!)[ANNOTATION], annotationsOf(current)[ANNOTATION]]
  if (now === before) return
  if (now) scope.audit?.annotate('limitranger.admission.k8s.io/limit-ranger', now)
  assign(ensureFields(object!.metadata, 'annotations'), ANNOTATION, before)
}

async function enforce(write: AdmissionWrite): Promise<void> {
  for (const range of await rangesOf(write)) {
    const texts = (isClaim(write) ? claimErrors : podErrors)(write.object!, write.current, range)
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

function claimErrors(claim: KubeObject, current: KubeObject | undefined, range: readonly Fields[]): string[] {
  const now = amountsOf(specOf(claim))
  const before = current && amountsOf(specOf(current))
  const type = 'PersistentVolumeClaim'
  const isKept = (name: string): boolean => name in now.requests && isSame(now.requests[name], before?.requests[name])
  return range
    .filter((limit) => limit['type'] === type)
    .flatMap((limit) => [
      ...each(limit, 'min', isKept, (name, bound) => minimum(type, name, bound, now.requests, {})),
      ...each(limit, 'max', isKept, (name, bound) => maximumRequest(type, name, bound, now.requests)),
    ])
}

function podErrors(pod: KubeObject, current: KubeObject | undefined, range: readonly Fields[]): string[] {
  const [spec, before] = [specOf(pod), current && specOf(current)]
  const totalOf = (one: Fields): Resources => ({ requests: podTotal(one, 'requests'), limits: podTotal(one, 'limits') })
  return range.flatMap((limit) => {
    if (limit['type'] === 'Pod') return bounds(limit, totalOf(spec), before && totalOf(before))
    if (limit['type'] !== 'Container') return []
    return ['containers', 'initContainers'].flatMap((list) =>
      listAt(spec, list).flatMap((container) => {
        const old = listAt(before, list).find(({ name }) => name === container['name'])
        return bounds(limit, amountsOf(container), old && amountsOf(old))
      }),
    )
  })
}

function amountsOf(owner: Fields): Resources {
  const resources = fieldsAt(owner, 'resources')
  return { requests: mapAt(resources, 'requests'), limits: mapAt(resources, 'limits') }
}

function bounds(limit: Fields, { requests, limits }: Resources, before: Resources | undefined): string[] {
  const type = stringAt(limit, 'type')
  const isKept = (name: string): boolean =>
    before !== undefined && isSame(requests[name], before.requests[name]) && isSame(limits[name], before.limits[name])
  return [
    ...each(limit, 'min', isKept, (name, bound) => minimum(type, name, bound, requests, limits)),
    ...each(limit, 'max', isKept, (name, bound) => maximum(type, name, bound, requests, limits)),
    ...each(limit, 'maxLimitRequestRatio', isKept, (name, bound) => ratio(type, name, bound, requests, limits)),
  ]
}

/** Checks each bound, except for the resources that an update keeps, which may be older than the LimitRange. */
function each(
  limit: Fields,
  field: string,
  isKept: (name: string) => boolean,
  check: (name: string, bound: string) => string | undefined,
): string[] {
  return Object.entries(mapAt(limit, field)).flatMap(([name, bound]) =>
    isKept(name) ? [] : (check(name, bound) ?? []),
  )
}

function isSame(a: string | undefined, b: string | undefined): boolean {
  return a === undefined || b === undefined ? a === b : compare(a, b) === 0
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
  const observed = Number(limit.nano) / Number(request.nano)
  return limit.nano * 10n ** 9n > request.nano * Quantity.parse(bound).nano
    ? `${rule}, but provided ratio is ${observed.toFixed(6)}`
    : undefined
}
