import { describeSecret, describeValue, isRecord } from '../../lib/validate.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { type Argument, invalidArgument, invalidCall } from './errors.ts'

const IDENTITY = ['apiVersion', 'kind', 'namespace', 'name'] as const
const METADATA_ONLY = 'PartialObjectMetadata'

/** Throws a TypeError unless the arguments are three versions of one object. */
export function checkArguments(original: KubeObject, edited: KubeObject, current: KubeObject): void {
  checkShape(original, 'original')
  checkShape(current, 'current')
  checkShape(edited, 'edited')
  if (edited === original) throw invalidCall('edited and original are the same object; edit a deep copy')
  if (!original.metadata!.uid) throw invalidCall('original lacks metadata.uid; keep that field when you trim an object')
  if (!current.metadata!.uid || current.kind === METADATA_ONLY)
    throw invalidCall('current is not a whole object; pass the result of get()')
  checkIdentity(original, edited, current)

  // Against another version, someone else's changes would count as the user's, or as something that the user has undone.
  const [opened, saved] = [original, edited].map(({ metadata }) => metadata!.resourceVersion)
  if (opened && saved && String(opened) !== String(saved)) {
    throw invalidCall(
      `edited has the resourceVersion ${describeValue(saved)}, but original has ${describeValue(opened)}; pass the object that the editor was opened with first, and leave that field unchanged`,
    )
  }
}

function checkShape(object: KubeObject, argument: Argument): void {
  if (!isRecord(object)) {
    const isPromise = typeof (Object(object) as { then?: unknown }).then === 'function'
    if (isPromise) throw invalidCall(`${argument} is a promise; await it`)
    throw invalidArgument(argument, `must be a Kubernetes object, got ${describeSecret(object)}`)
  }
  if (isRecord(object.metadata)) return
  const remedy = argument === 'edited' ? 'restore that field' : 'pass the object itself, such as response.data'
  throw invalidArgument(argument, `has no metadata; ${remedy}`)
}

function checkIdentity(original: KubeObject, edited: KubeObject, current: KubeObject): void {
  const [before, after, now] = [identityOf(original), identityOf(edited), identityOf(current)]
  for (const field of IDENTITY) {
    // An omitted field is no change. The items of a list have no kind, and a form may leave out the namespace.
    const expected = before[field] ?? now[field]
    // Only a namespace can be absent from the object itself. A missing kind is merely unknown.
    const isKnown = expected !== undefined || field === 'namespace'
    if (isKnown && after[field] !== undefined && after[field] !== expected) {
      const change = `from ${expected === undefined ? 'none' : describeValue(expected)} to ${describeValue(after[field])}`
      throw invalidArgument('edited', `changes the ${field} ${change}; restore it, or create a new object`)
    }
    if (now[field] !== undefined && now[field] !== expected) {
      throw invalidCall(
        `current has the ${field} ${describeValue(now[field])}, but original has ${describeValue(expected)}; get the object that was edited`,
      )
    }
  }
}

function identityOf({ apiVersion, kind, metadata }: KubeObject): Partial<Record<(typeof IDENTITY)[number], string>> {
  const type = kind === METADATA_ONLY ? {} : { apiVersion, kind }
  // To the server, an empty namespace is none.
  const fields = { ...type, name: metadata!.name, namespace: metadata!.namespace || undefined }
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined && value !== null))
}
