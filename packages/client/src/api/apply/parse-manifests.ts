import { isBytes } from '../../lib/platform.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { describeArgument } from './describe-argument.ts'
import { parseManifestText } from './manifest-text.ts'
import { readManifestText } from './manifests.ts'

const CALLER = 'parseManifests'

/**
 * Returns the objects that `kube.apply(text)` would apply, in the order of the text. It skips empty documents, and replaces
 * a `List` with its items. A YAML alias becomes a copy, so an edit changes only one place.
 *
 * @example
 * ```ts
 * const objects = parseManifests(await readFile('app.yaml'))
 * for (const { metadata } of objects) metadata.labels = { ...metadata.labels, team: 'web' }
 * await kube.apply(objects, { fieldManager: 'deployer' })
 * ```
 * @remarks
 * Like `kubectl create`, it also accepts an object with `metadata.generateName`. Despite the return type, such an object
 * has no name, so pass it to a resource's `create`. `apply` refuses it.
 *
 * @typeParam T the type of the objects, which is not checked
 * @param text YAML or JSON documents, or a file's bytes in UTF-8 or UTF-16
 * @throws TypeError with the document and line, if the syntax is invalid, if an object lacks `apiVersion`, `kind` or
 * a name, or if one object overwrites another because `---` is missing
 * @throws RangeError if the text exceeds 64 MiB
 */
export function parseManifests<T extends object = KubeObject & Record<string, unknown>>(
  text: string | Uint8Array,
): (T & { apiVersion: string; kind: string; metadata: { name: string } })[] {
  if (typeof text !== 'string' && !isBytes(text)) {
    throw new TypeError(`${CALLER}: expected YAML or JSON as a string or a Uint8Array, got ${describeArgument(text)}`)
  }
  const { manifests, lostObject } = readManifestText(text, CALLER, parseManifestText, { allowGenerateName: true })
  // Throw if one object has overwritten another. Applying the result with `prune` would delete the overwritten object.
  if (lostObject) {
    throw new TypeError(`${CALLER}: ${lostObject}; separate documents with "---", or remove the repeated key`)
  }
  return manifests.map(({ object }) => object as never)
}
