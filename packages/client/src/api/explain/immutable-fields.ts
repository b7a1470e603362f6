// The message for an apply that changes an immutable field. The server names the problem only after the whole new value.
import { fieldsOf } from '../../lib/thrown.ts'
import type { KubeError } from '../kube-error.ts'
import { withMessage } from './remedy.ts'
import { isBuiltInGroup } from './unknown-resource.ts'

/** The server has no reason code for an immutable field, so these match the wordings of its validators and of CRDs. */
const IMMUTABLE: readonly RegExp[] = [
  /(\bis|\bare|:) immutable\b/i,
  /\b(may not|must not|can ?not|can't) (be )?(change|modif|update|unset|add or remove)(?!\w* (to|while|unless|until)\b)/i,
  /cannot be (added|cleared|removed|set) once|updates to .* are forbidden/,
  /failed rule: (self[\w.]* *== *oldSelf|oldSelf[\w.]* *== *self)[\w.]*\s*$/,
]

/** Matches the wordings for a `spec` that also has mutable fields. */
const EXCEPTIONS = /\b(except|other than)\b/
/**
 * Deleting is no remedy for these fields. A manifest should omit those that the server sets, such as `metadata.uid`. The
 * error for a CRD's invalid rule repeats that rule's own message.
 */
const OTHER_FIELD = /^(metadata\.\w+$|status\b)|x-kubernetes-validations/
const QUOTED = /"[^"\\]*(?:\\.[^"\\]*)*"/g
/** Matches a long object or list that the server repeats from the request, except for its start. */
const LONG_VALUE = /^(Invalid value: [^"].{59}).{100,}(?=[\]}]: )/

const VOLUME_LOSS = "can destroy the volume's data"

/** The consequences of a deletion that applying the manifest again does not undo, by built-in resource. */
const LOSSES: Readonly<Record<string, string>> = {
  customresourcedefinitions: 'deletes all of its custom resources',
  namespaces: 'deletes everything in it',
  nodes: 'deletes its pods',
  persistentvolumeclaims: VOLUME_LOSS,
  persistentvolumes: VOLUME_LOSS,
  pods: 'stops its containers, and loses their logs and its emptyDir volumes',
  secrets: 'loses any value that the manifest omits',
  services: 'releases its IP addresses',
  statefulsets: "stops its pods and can delete their claims, unless you pass propagationPolicy: 'Orphan'",
}

/** Deleting one of these stops its pods, and they return only if the server accepts the new manifest. */
const WORKLOADS: readonly string[] = ['daemonsets', 'deployments', 'jobs', 'replicasets']

/** The server gives the same error for any change to a pod's spec, so it cannot tell whether a subresource would do. */
const POD_SUBRESOURCES =
  "To change a pod's resources or add a debug container, patch its subresource('resize') or subresource('ephemeralcontainers'). Any other change needs a new pod"

interface Target {
  readonly group: string
  readonly resource: string
  readonly namespace: string | undefined
}

interface Cause {
  readonly field: string
  readonly message: string
}

/**
 * If the server has rejected a change to immutable fields, starts the error's message with those fields and the remedy.
 * The server's message follows, with long values shortened. `status` keeps them whole.
 */
export function explainImmutableFields(error: KubeError, target: Target): KubeError {
  const causes = error.status?.details?.causes
  // A proxy's response can have any shape.
  if (error.code !== 422 || !Array.isArray(causes)) return error
  const immutable = (causes as unknown[]).filter(isImmutable)
  if (immutable.length === 0) return error

  // A rule at the root of a CRD's schema has no field.
  const fields = [...new Set(immutable.map(({ field }) => (field === '<nil>' ? 'A field' : field)))].sort()
  const extent = immutable.some(({ message }) => EXCEPTIONS.test(wordingOf(message))) ? 'partly ' : ''
  const problem = `${fields.join(', ')} ${fields.length > 1 ? 'are' : 'is'} ${extent}immutable`
  // Fixing another error, such as a typo in the immutable field, often ends this one too.
  const hasOthers = immutable.length < causes.length
  const remedy = hasOthers ? 'Fix the other errors, and apply again before you delete anything' : deletionRemedy(target)
  const shortened = immutable.reduce(
    (text, { message }) => text.replace(message, () => message.replace(LONG_VALUE, '$1…')),
    error.message,
  )
  return withMessage(error, `${problem}. ${remedy}. ${shortened}`)
}

function deletionRemedy({ group, resource, namespace }: Target): string {
  const loss = isBuiltInGroup(group) ? LOSSES[resource] : 'can destroy the data that its controller manages'
  const caution = loss ? `Deleting this object ${loss}. If you accept that` : 'To make this change'
  // The manifest may lack the namespace, and another one may have an object of the same name.
  const scope = namespace ? `namespace: ${JSON.stringify(namespace)}, ` : ''
  const remedy = `${caution}, delete only this object first, with deleteManifests(kube, [object], { ${scope}wait: true }), and apply it again`
  if (group === '' && resource === 'pods') return `${POD_SUBRESOURCES}. ${remedy}`
  if (!isBuiltInGroup(group) || !WORKLOADS.includes(resource)) return remedy
  return `${remedy}. All of its pods stop until the new ones have started, so check the manifest before you delete`
}

function isImmutable(cause: unknown): cause is Cause {
  const { field, message } = fieldsOf(cause)
  if (typeof field !== 'string' || typeof message !== 'string' || OTHER_FIELD.test(field)) return false
  return IMMUTABLE.some((pattern) => pattern.test(wordingOf(message)))
}

/** Removes the quoted strings from a cause's message, because the user's values can contain any words. */
function wordingOf(message: string): string {
  return message.replaceAll(QUOTED, '')
}
