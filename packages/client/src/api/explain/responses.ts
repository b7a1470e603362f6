// Remedies for error responses whose message does not show the caller what to change.
import { fieldsOf } from '../../lib/thrown.ts'
import { isRecord } from '../../lib/validate.ts'
import type { RequestInfo } from '../../protocol/request-path.ts'
import type { KubeError } from '../kube-error.ts'
import { isNotBase64, ofBadKey } from './data-keys.ts'
import { selectorRemedy, unknownFieldRemedy } from './selectors.ts'
import { isBuiltInGroup } from './unknown-resource.ts'

/** The parts of a request that can show a mistake. */
interface Sent {
  readonly query?: Readonly<Record<string, unknown>>
  readonly body?: unknown
  readonly contentType?: string
}

/** The status codes that bad input can cause. The server responds with 500 to an apply patch that it cannot decode. */
const BAD_INPUT = [400, 415, 422, 500]
/** Matches a Deployment's or StatefulSet's `rollingUpdate` beside another `type`, and captures the strategy's field. */
const DEFAULTED_STRATEGY =
  /spec\.(strategy|updateStrategy)\.rollingUpdate: .*(may not be specified when|only allowed for)/

export function responseRemedy(error: KubeError, sent: Sent, request: RequestInfo | undefined): string | undefined {
  // Skip the `proxy` subresource, whose errors come from an application rather than the API server.
  if (!request || request.subresource === 'proxy' || !BAD_INPUT.includes(error.code)) return undefined
  const { query = {} } = sent
  if (typeof query['dryRun'] === 'boolean' || /dryRun: Unsupported value|DeleteOptions\.dryRun/.test(error.message)) {
    return "Pass dryRun: 'All', or omit the option"
  }
  return (
    selectorRemedy(query) ??
    (request.verb === 'patch' ? patchRemedy(error, sent, request) : undefined) ??
    strategyRemedy(error, sent, request) ??
    valueRemedy(error, sent, request)
  )
}

function patchRemedy(
  { code, message }: KubeError,
  { body, contentType: given }: Sent,
  { group }: RequestInfo,
): string | undefined {
  const contentType = given ?? ''
  if (body === undefined) return 'The patch is missing. Call patch(name, patch)'
  if (message.includes('force: Forbidden')) return 'Omit "force", or call apply(object, { fieldManager, force: true })'
  if (contentType.includes('json-patch')) {
    // The server gives no reason if an operation fails.
    if (message.includes('due to an error in our request')) {
      return 'An operation of the JSON Patch failed. Check each "op", that each "test" holds, that each path starts with "/" and exists up to its last part, and that "/" in a key is written as "~1"'
    }
    return isRecord(body)
      ? "The type 'json' needs an array of operations. For a partial object, use 'merge'"
      : undefined
  }
  if (Array.isArray(body) || (typeof body === 'string' && /^\s*\[/.test(body))) {
    return "An array is a JSON Patch, but the default type is 'merge'. Call patch(name, operations, 'json')"
  }
  if (typeof body === 'number') return 'A patch is a partial object, such as { spec: { replicas: 3 } }'
  if (code === 415 && contentType.includes('strategic')) {
    return "Custom resources do not support the type 'strategic'. Use 'merge' or 'json'"
  }
  if (contentType.includes('/merge-patch') && /\[\d+]\.[\w.]+: Required value/.test(message)) {
    const byKey = isBuiltInGroup(group) ? ", or merge them by key with patch(name, patch, 'strategic')" : ''
    return `A merge patch replaces a whole list. Send complete items${byKey}`
  }
  return undefined
}

/**
 * An apply cannot remove the `rollingUpdate` that the server has defaulted, because no manager owns it. A patch could, but
 * reverting the manifest would then silently keep the new strategy.
 */
function strategyRemedy(
  { message }: KubeError,
  { body, contentType }: Sent,
  { group }: RequestInfo,
): string | undefined {
  const field = DEFAULTED_STRATEGY.exec(message)?.[1]
  if (!field || group !== 'apps' || !contentType?.includes('apply-patch')) return undefined
  if (fieldsOf(fieldsOf(fieldsOf(body).spec)[field]).rollingUpdate) return undefined
  const example = field === 'strategy' ? 'maxSurge: "25%", maxUnavailable: "25%"' : 'partition: 0'
  return `The stored object has a "rollingUpdate" that your field manager does not own, such as the server's default. Apply once with "type: RollingUpdate" and an explicit "rollingUpdate", such as { ${example} }, and then apply this change. If another manager owns it, that first apply must pass "force" and change each of its stored values`
}

function valueRemedy(
  { message }: KubeError,
  { query = {}, body }: Sent,
  { resource, subresource }: RequestInfo,
): string | undefined {
  if (/resourceVersion should not be set|managedFields must be nil/.test(message)) {
    return 'This object was read from a server. Remove resourceVersion, uid and managedFields from its metadata, or call update(object). For a copy, also remove ownerReferences'
  }
  if (query['fieldValidation'] === 'Strict' && message.includes('unknown field')) {
    // Dropping the field would erase the stored status.
    if (subresource === 'status' && !fieldsOf(body)['status']) return 'Move the field into "status"'
    return "Correct the field's name. If this server may lack the field, pass fieldValidation: 'Warn' to drop it"
  }
  if (/field label not supported|is not a known field selector/.test(message)) return unknownFieldRemedy(query)
  if (/resourceVersion.*must be specified for an update/.test(message)) {
    return 'Read the object and update that copy, or use patch(), apply() or createOrUpdate()'
  }
  if (message.includes('namespace of the provided object does not match')) {
    return 'Call .in(object.metadata.namespace) on the resource, or remove that field'
  }
  if (subresource === 'log' && /^(parsing time|strconv\.ParseInt)/.test(message)) {
    return 'Pass a Date as "sinceTime", and whole numbers as "sinceSeconds", "tailLines" and "limitBytes"'
  }
  const [encoded, plain] = resource === 'secrets' ? ['data', 'stringData'] : ['binaryData', 'data']
  const hasData = resource === 'secrets' || resource === 'configmaps'
  if (hasData && /illegal base64 data|unmarshal (number|bool) .* type \[]uint8/.test(message)) {
    const key = ofBadKey(body, [encoded], isNotBase64) || `s of "${encoded}"`
    return `The value${key} must be base64. Put plain text in "${plain}"`
  }
  // Match on the field's name, because the value in the message may be redacted.
  if (message.includes(` .${encoded}.`) && message.includes('expected string')) {
    return "Each value must be base64. Convert a Buffer with toString('base64'), and other values with Buffer.from(String(value)).toString('base64')"
  }
  if (
    /cannot unmarshal (number|bool) into Go struct field \S+ of type string|expected string, got|cannot convert \w+ to string/.test(
      message,
    )
  ) {
    const key = hasData ? ofBadKey(body, [plain], (value) => /number|boolean/.test(typeof value)) : ''
    return `Convert the value${key} with String(), or quote it in YAML`
  }
  if (/cannot unmarshal string into Go struct field \S+ of type int/.test(message))
    return 'Convert the value with Number(), or unquote it in YAML'
  if (/cannot unmarshal (object|array) into Go struct field \S+[dD]ata\S* of type (string|\[]uint8)/.test(message)) {
    const key = ofBadKey(body, [plain, encoded], (value) => typeof value === 'object')
    return `The value${key} must be a string. Convert a Buffer with toString('base64'), and an object with JSON.stringify()`
  }
  return undefined
}
