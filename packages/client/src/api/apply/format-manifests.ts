import { YAMLParseError } from 'yaml'
import { isRecord } from '../../lib/validate.ts'
import { type OnLostValue, mayBeStackOverflow, stringifyJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { editWithApiFields } from '../resource/client-node-models.ts'
import { describeArgument } from './describe-argument.ts'
import { jsonToYaml } from './json-to-yaml.ts'

const CALLER = 'formatManifests'

const NOT_JSON = 'is not JSON; use a plain object, array, string, boolean or finite number'
/** Bytes are rejected rather than encoded, because only a schema says whether a field holds base64 or text. */
const BYTES =
  "is bytes; use Buffer.from(bytes).toString('base64') for a field such as a Secret's data, or toString() for text. Read a Blob with arrayBuffer() first"
const TOO_DEEP =
  'is nested too deeply for YAML; keep it within 500 levels, or write it as JSON, which kubectl also reads'

/**
 * Prints objects as YAML documents that kubectl reads back unchanged. Keys keep their order. As in a request, `undefined`
 * fields are omitted, a `Date` becomes a timestamp, and client-node's field names, such as `_from`, become the API's.
 * The values of Secrets are not masked.
 *
 * @throws TypeError if an object lacks `apiVersion` or `kind`, or has a value that JSON would lose, such as NaN, a Map
 * or a Buffer
 * @throws YAMLParseError if an object's nesting overflows the stack. 500 levels fit, and Node's limit is about 1,000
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
  // `editWithApiFields` needs the resource's plural. A guess is enough, because all kinds that it converts have regular
  // plurals.
  const name = `${kind.toLowerCase().replace(/y$/, 'ie')}s`
  const refuse =
    (problem: string): OnLostValue =>
    (path) => {
      throw new TypeError(`${CALLER}: ${[label, ...path].join('.')} ${problem}`)
    }
  const edited = editWithApiFields({ apiVersion, name }, object)
  const { text } = stringifyJson(edited, undefined, refuse(NOT_JSON), refuse(BYTES))
  try {
    return jsonToYaml(text, { sortKeys: false })
  } catch (cause) {
    // The YAML library is recursive, so a deeply nested object overflows the stack.
    if (!mayBeStackOverflow(cause)) throw cause
    throw Object.assign(new YAMLParseError([-1, -1], 'RESOURCE_EXHAUSTION', `${CALLER}: ${label} ${TOO_DEEP}`), {
      cause,
    })
  }
}
