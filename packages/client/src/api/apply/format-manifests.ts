import { isRecord } from '../../lib/validate.ts'
import { stringifyJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { editWithApiFields } from '../resource/client-node-models.ts'
import { describeArgument } from './describe-argument.ts'
import { jsonToYaml } from './json-to-yaml.ts'

const CALLER = 'formatManifests'

/**
 * Prints objects as YAML documents that kubectl reads back unchanged. Keys keep their order. As in a request, `undefined`
 * fields are omitted, a `Date` becomes a timestamp, and client-node's field names, such as `_from`, become the API's.
 * The values of Secrets are not masked.
 *
 * @throws TypeError if an object lacks `apiVersion` or `kind`, or has a value that JSON would lose, such as NaN or a Map
 * @example
 * ```ts
 * await writeFile('app.yaml', formatManifests([deployment, service]))
 * ```
 */
export function formatManifests<T extends Pick<KubeObject, 'apiVersion' | 'kind'>>(objects: readonly T[]): string {
  if (!Array.isArray(objects)) {
    throw new TypeError(`${CALLER}: expected an array such as [object] or list.items, got ${describeArgument(objects)}`)
  }
  return Array.from(objects, (object, index) => formatObject(object, `objects[${index}]`)).join('---\n')
}

function formatObject(object: unknown, label: string): string {
  if (!isRecord(object)) throw new TypeError(`${CALLER}: ${label} must be an object, got ${describeArgument(object)}`)
  const { apiVersion, kind } = object as KubeObject
  if (!apiVersion || typeof apiVersion !== 'string' || !kind || typeof kind !== 'string') {
    throw new TypeError(`${CALLER}: ${label} lacks apiVersion or kind; set both, because kubectl needs them`)
  }
  // Only a few built-in kinds have renamed fields, and their plurals are regular.
  const name = `${kind.toLowerCase().replace(/y$/, 'ie')}s`
  const { text } = stringifyJson(editWithApiFields({ apiVersion, name }, object), undefined, (path) => {
    const field = [label, ...path].join('.')
    throw new TypeError(`${CALLER}: ${field} is not JSON; use a plain object, array, string, boolean or finite number`)
  })
  return jsonToYaml(text, { sortKeys: false })
}
