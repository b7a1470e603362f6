import type { KubeObject } from '@freshread/core'
import { compareUtf8, deepEqual, goQuote, newForbidden, newInvalid } from '@freshread/core/apiserver'
import { hasPodSecurity, POD_SECURITY_PREFIX } from '../../resources/admission-objects.ts'
import { fieldsAt, listAt, stringAt, type Fields } from '../../resources/fields.ts'
import type { RequestScope } from '../../request/scope.ts'
import { labelsOf } from '../../metadata/labels.ts'
import { isNamespaces } from '../attributes.ts'
import { resourceId, type AdmissionPlugin } from '../plugin.ts'
import { checkedPod, violations, type Violation } from './checks.ts'
import { compareLevels, podSecurityOf, standardText, type Standard } from './standard.ts'

/*
 * Checks pods against the Pod Security labels of their namespace (`pod-security-admission: admission`).
 */

/** The path of the pod template in each workload resource. */
const TEMPLATES: Readonly<Record<string, readonly string[]>> = {
  replicationcontrollers: ['spec', 'template'],
  podtemplates: ['template'],
  'replicasets.apps': ['spec', 'template'],
  'deployments.apps': ['spec', 'template'],
  'statefulsets.apps': ['spec', 'template'],
  'daemonsets.apps': ['spec', 'template'],
  'jobs.batch': ['spec', 'template'],
  'cronjobs.batch': ['spec', 'jobTemplate', 'spec', 'template'],
}

/** The audit annotation that records the enforced level and version. */
const ENFORCED = `${POD_SECURITY_PREFIX}enforce-policy`

/**
 * Rejects pods that violate their namespace's Pod Security level. A violation in a workload's pod template causes only a
 * warning. Also validates the Pod Security labels of namespaces.
 */
export const podSecurity: AdmissionPlugin = {
  resources: ['namespaces', 'pods', ...Object.keys(TEMPLATES)],
  subresources: ['', 'ephemeralcontainers', 'resize'],
  operations: ['CREATE', 'UPDATE'],
  validate({ scope, object, current }) {
    if (isNamespaces(scope.resource)) return checkNamespace(scope, object!, current)
    return checkWorkload(scope, object!, current)
  },
}

function checkWorkload(scope: RequestScope, object: KubeObject, current: KubeObject | undefined): undefined {
  const { resource, host } = scope
  const namespace = host.admissionObjects.get('namespaces', scope.namespace)
  const isPod = resourceId(resource) === 'pods'
  if (namespace === undefined || !hasPodSecurity(namespace)) {
    if (isPod) scope.audit?.annotate(ENFORCED, 'privileged:latest')
    return undefined
  }
  const { security } = podSecurityOf(labelsOf(namespace))
  if (isPod) {
    if (current !== undefined && !changesImages(object, current)) return undefined
    const found = violationsOf(scope, object, security.enforce)
    scope.audit?.annotate(ENFORCED, standardText(security.enforce))
    audit(scope, object, security.audit)
    if (found.length > 0) {
      const text = `violates PodSecurity ${goQuote(standardText(security.enforce))}: ${detailsOf(found)}`
      throw newForbidden(resource, object.metadata.name ?? '', text)
    }
    warn(scope, object, security.warn)
    return undefined
  }
  const template = TEMPLATES[resourceId(resource)]!.reduce<Fields | undefined>(fieldsAt, object)
  if (template !== undefined) {
    audit(scope, template, security.audit)
    warn(scope, template, security.warn)
  }
  return undefined
}

/** Records violations in an audit annotation, which the client does not see. */
function audit(scope: RequestScope, pod: Fields, standard: Standard): void {
  const found = scope.audit === undefined ? [] : violationsOf(scope, pod, standard)
  if (found.length === 0) return
  const text = `would violate PodSecurity ${goQuote(standardText(standard))}: ${detailsOf(found)}`
  scope.audit?.annotate(`${POD_SECURITY_PREFIX}audit-violations`, text)
}

function warn(scope: RequestScope, pod: Fields, standard: Standard): void {
  const found = violationsOf(scope, pod, standard)
  if (found.length === 0) return
  scope.warnings.add(`would violate PodSecurity ${goQuote(standardText(standard))}: ${detailsOf(found)}`)
}

/** Runs the checks of a standard, with its version capped at the server's emulated version. */
function violationsOf({ host }: RequestScope, pod: Fields, { level, minor }: Standard): readonly Violation[] {
  return violations(checkedPod(pod), level, Math.min(minor ?? Infinity, host.emulatedMinor))
}

function detailsOf(found: readonly Violation[]): string {
  return found.map(({ reason, detail }) => `${reason} (${detail})`).join(', ')
}

/** Whether an update adds a container or changes an image. Other pod updates are not checked. */
function changesImages(pod: KubeObject, current: KubeObject): boolean {
  const [spec, before] = [fieldsAt(pod, 'spec'), fieldsAt(current, 'spec')]
  const images = (of: Fields | undefined, list: string): string[] =>
    listAt(of, list).map((container) => stringAt(container, 'image'))
  if (['containers', 'initContainers'].some((list) => !deepEqual(images(spec, list), images(before, list)))) return true
  const known = new Map(
    listAt(before, 'ephemeralContainers').map((one) => [stringAt(one, 'name'), stringAt(one, 'image')]),
  )
  return listAt(spec, 'ephemeralContainers').some((one) => known.get(stringAt(one, 'name')) !== stringAt(one, 'image'))
}

/** Validates a namespace's Pod Security labels. If the enforced level gets stricter, warns about pods that violate it. */
async function checkNamespace(
  scope: RequestScope,
  namespace: KubeObject,
  current: KubeObject | undefined,
): Promise<void> {
  if (!hasPodSecurity(namespace)) return
  const { name = '' } = namespace.metadata
  const { security, errors } = podSecurityOf(labelsOf(namespace))
  const before = podSecurityOf(labelsOf(current))
  if (errors.length > 0 && !deepEqual(errors, before.errors)) throw newInvalid(scope.resource, name, errors)
  const { enforce } = security
  const was = before.security.enforce
  if (current === undefined || enforce.level === 'privileged') return
  if (enforce.minor === was.minor && compareLevels(enforce, was) <= 0) return
  for (const text of await podWarnings(scope, name, enforce)) scope.warnings.add(text)
}

/** The maximum number of pods to check when a namespace's level changes. */
const MAX_PODS = 3000

async function podWarnings(scope: RequestScope, namespace: string, enforce: Standard): Promise<readonly string[]> {
  const all = oneOfEachController(await scope.host.lookupAll('', 'pods', namespace))
  const names = new Map<string, string[]>()
  for (const pod of all.slice(0, MAX_PODS)) {
    const found = violationsOf(scope, pod, enforce)
    if (found.length === 0) continue
    const text = found.map(({ reason }) => reason).join(', ')
    names.set(text, [...(names.get(text) ?? []), pod.metadata.name ?? ''])
  }
  const texts = [...names].map(([text, [...pods]]) => {
    const [first] = pods.sort(compareUtf8)
    const others = pods.length - 1
    const more = others === 0 ? '' : ` (and ${others} other ${others === 1 ? 'pod' : 'pods'})`
    return `${first!}${more}: ${text}`
  })
  const level = goQuote(standardText(enforce))
  return [
    ...(all.length > MAX_PODS
      ? [`new PodSecurity enforce level only checked against the first ${MAX_PODS} of ${all.length} existing pods`]
      : []),
    ...(texts.length > 0
      ? [`existing pods in namespace ${goQuote(namespace)} violate the new PodSecurity enforce level ${level}`]
      : []),
    ...texts.sort(compareUtf8),
  ]
}

/**
 * Moves all but one pod of each controller to the end of the list. Only the first `MAX_PODS` pods are checked, and pods
 * of the same controller usually have the same violations, so this order finds more distinct violations.
 */
function oneOfEachController(pods: readonly KubeObject[]): readonly KubeObject[] {
  const seen = new Set<string>()
  const alike = pods.filter(({ metadata }) => {
    const owner = metadata.ownerReferences?.find(({ controller }) => controller === true)
    if (owner === undefined) return false
    const known = seen.has(owner.uid)
    seen.add(owner.uid)
    return known
  })
  const last = new Set(alike)
  return [...pods.filter((pod) => !last.has(pod)), ...alike]
}
