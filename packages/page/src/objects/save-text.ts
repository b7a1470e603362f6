// Saves an edited manifest, as docs/client/editing.md describes.
import { type KubeObject, type ResourceClient, retryOnConflict } from '@freshread/client'
import type { EditConflictError } from '@freshread/client'
import { parseManifests } from '@freshread/client/yaml'
import type { Cluster } from '../cluster.ts'
import { STATUS_IGNORED } from './client.ts'
import { differingPaths } from './fields.ts'
import { checkOwners } from './owners.ts'
import { mergeUnlessReplaced } from './replacement.ts'
import { withStoredChanges } from './unconfirmed.ts'

export interface Saved {
  readonly stored: KubeObject
  /** The lines that report the result to the user. */
  readonly summary: readonly string[]
}

/**
 * Applies the changes between `original` and `text` to the stored object. Throws an `EditConflictError` on a conflict.
 *
 * @param unconfirmed the texts of earlier saves that may have been applied
 */
export function saveText(
  cluster: Cluster,
  resource: ResourceClient,
  original: KubeObject,
  text: string,
  unconfirmed: readonly string[],
): Promise<Saved> {
  const [edited, ...others] = parseManifests(text, { strict: true })
  if (!edited || others.length > 0)
    throw new TypeError('the text must have exactly one object. To create objects, use New')
  const pasted = edited.metadata.resourceVersion
  if (!pasted) keepOmittedMetadata(edited, original)
  return update(cluster, resource, original, (current) => {
    // Against another version, pasted text would undo the changes between the two, as if the user had made them.
    const base = [withStoredChanges(original, unconfirmed, current), current].find(
      ({ metadata }) => !pasted || metadata!.resourceVersion === String(pasted),
    )
    if (base) return mergeUnlessReplaced(base, edited, current)
    throw new TypeError(
      `the text is from resourceVersion ${pasted}, so it could undo later changes. To save it anyway, remove its resourceVersion`,
    )
  })
}

/**
 * Adds the finalizers and owners that a manifest omits, because other clients depend on them. An empty list removes them.
 * Only a text with a resourceVersion is known to have had these entries, so that their absence means a deletion.
 */
function keepOmittedMetadata(manifest: KubeObject, original: KubeObject): void {
  for (const field of ['finalizers', 'ownerReferences'] as const) {
    const [stored, given] = [original.metadata![field], manifest.metadata![field]]
    if (!stored || (given && (!Array.isArray(given) || given.length === 0))) continue
    const entries = [...stored, ...(given ?? [])].map((item) => [Object(item).uid ?? item, item] as const)
    Object.assign(manifest.metadata!, { [field]: [...new Map(entries).values()] })
  }
}

/** Saves the user's side of a conflict. A value that has changed again since then causes another conflict. */
export function overwrite(cluster: Cluster, resource: ResourceClient, conflict: EditConflictError): Promise<Saved> {
  return update(cluster, resource, conflict.current, (current) =>
    mergeUnlessReplaced(conflict.current, conflict.merged, current),
  )
}

function update(
  cluster: Cluster,
  resource: ResourceClient,
  { metadata }: KubeObject,
  merge: (current: KubeObject) => KubeObject,
): Promise<Saved> {
  return retryOnConflict(async () => {
    const current = await resource.get(metadata!.name!)
    const sent = merge(current)
    if (differingPaths(sent.metadata!.ownerReferences, current.metadata!.ownerReferences).length > 0) {
      await checkOwners(cluster, sent, resource.namespace)
    }
    const stored = await resource.update(sent)
    return { stored, summary: summarize(current, sent, stored) }
  })
}

function summarize(current: KubeObject, sent: KubeObject, stored: KubeObject): readonly string[] {
  const version = stored.metadata!.resourceVersion
  const result =
    version === current.metadata!.resourceVersion ? 'Nothing has changed.' : `Stored as version ${version}.`
  // The client's own warning misses a nested change, such as one of a condition.
  if (statusOf(sent) === statusOf(current) || statusOf(stored) !== statusOf(current)) return [result]
  return [result, STATUS_IGNORED]
}

function statusOf(object: KubeObject): string | undefined {
  return JSON.stringify((object as { status?: unknown }).status)
}
