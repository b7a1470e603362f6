// Saves an edited manifest, as docs/client/editing.md describes.
import { type KubeObject, mergeEdit, type ResourceClient, retryOnConflict } from '@freshread/client'
import type { EditConflictError } from '@freshread/client'
import { parseManifests } from '@freshread/client/yaml'

/** Applies the changes between `original` and `text` to the stored object. Throws an `EditConflictError` on a conflict. */
export function saveText(resource: ResourceClient, original: KubeObject, text: string): Promise<KubeObject> {
  const [edited, ...others] = parseManifests(text, { strict: true })
  if (!edited || others.length > 0)
    throw new TypeError('the text must have exactly one object. To create objects, use New')
  const pasted = edited.metadata.resourceVersion
  return update(resource, original, (current) => {
    // Against another version, pasted text would undo the changes between the two, as if the user had made them.
    const base = [original, current].find(({ metadata }) => !pasted || metadata!.resourceVersion === String(pasted))
    if (base) return mergeEdit(base, edited, current)
    throw new TypeError(
      `the text is from resourceVersion ${pasted}, so it could undo later changes. To save it anyway, remove its resourceVersion`,
    )
  })
}

/** Saves the user's side of a conflict. A value that has changed again since then causes another conflict. */
export function overwrite(resource: ResourceClient, conflict: EditConflictError): Promise<KubeObject> {
  return update(resource, conflict.current, (current) => mergeEdit(conflict.current, conflict.merged, current))
}

function update(
  resource: ResourceClient,
  { metadata }: KubeObject,
  merge: (current: KubeObject) => KubeObject,
): Promise<KubeObject> {
  return retryOnConflict(async () => resource.update(merge(await resource.get(metadata!.name!))))
}

/** Lists the stored values that {@link overwrite} would replace, one on each line. */
export function describeConflict({ paths, current }: EditConflictError): string {
  const lines = paths.map((path) => {
    const field = path.join('.')
    if (field === 'metadata.uid') return 'The object was deleted and created again.'
    return `${field}: ${JSON.stringify(valueAt(current, path)) ?? 'removed'}`
  })
  return ['your edit conflicts with these changes by another client.', ...lines].join('\n')
}

/** A path names a list's item by its `name`. */
function valueAt(value: unknown, [key, ...rest]: readonly string[]): unknown {
  if (key === undefined || value === undefined || value === null) return value
  const member: unknown = Array.isArray(value)
    ? value.find((item: { name?: string } | null) => item?.name === key)
    : (value as Record<string, unknown>)[key]
  return valueAt(member, rest)
}
