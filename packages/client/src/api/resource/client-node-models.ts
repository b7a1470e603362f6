/*
 * client-node's models rename some fields, such as a NetworkPolicy's `from` to `_from`. The server would drop them, and
 * a rule without `from` admits every source. Writes therefore restore the API's names.
 *
 * The table lists paths for each built-in resource, so a user's own keys are never touched. Only the objects on those
 * paths are copied. The walk is not recursive, because a CRD's schema can be deeper than the stack.
 */
import { isRecord } from '../../lib/validate.ts'
import { warnOnce } from '../../lib/warnings.ts'
import { clusterKey } from '../../protocol/cluster.ts'
import { isEqualJson, shallowCopy } from '../../protocol/json.ts'
import { microTime } from '../values/timestamp.ts'
import { type KubeRequest, type KubeSender, requestInfo } from '../transport/kube-request.ts'
import { CLIENT_NODE_FIELDS } from '../types/client-node-fields.generated.ts'
import { type Fields, MICRO_TIME } from '../types/model-fields.ts'
import { groupOf } from './object-type.ts'

type Container = Record<string, unknown>
type Field = Exclude<Fields[string], () => Fields> | undefined

/** Called if an object has different values under client-node's name and the API's name for the same field. */
type OnConflict = (modelName: string, apiName: string) => void

/** Returns the request with the API's field names in its body, which may be an object or a patch of any type. */
export function withApiFields(request: KubeRequest, client: KubeSender): KubeRequest {
  // Read each field explicitly, because a spread would miss the getters of a class instance.
  const { method, path, query, body, contentType, accept } = request
  if (!isPlainData(body)) return request
  const { group, resource = '' } = requestInfo(request) ?? {}
  const fields = CLIENT_NODE_FIELDS[`${group}/${resource}`]
  if (!fields) return request
  const onConflict: OnConflict = (modelName, apiName) => {
    const { session } = client
    const message = `a write of ${resource} has different values in "${apiName}" and in client-node's "${modelName}". The server reads only "${apiName}"; set that field, and remove "${modelName}"`
    warnOnce(session, 'client-node model', message, `${clusterKey(client)} ${message}`)
  }
  const converted = Array.isArray(body)
    ? body.map((operation) => convertOperation(operation, fields, onConflict))
    : convert(body, fields, onConflict)
  return { ...request, method, path, query, contentType, accept, body: converted } as KubeRequest
}

/**
 * Converts client-node's field names, such as `_from`, to the API's, such as `from`. If an object has both, `_from`
 * wins: the server never sends that name, so the caller must have set it.
 */
export function editWithApiFields<T>(resource: { apiVersion: string; name: string }, edited: T): T {
  const fields = CLIENT_NODE_FIELDS[`${groupOf(resource) ?? ''}/${resource.name}`]
  return convert(edited, fields, undefined) as T
}

function convertOperation(operation: unknown, root: Fields, onConflict: OnConflict): unknown {
  if (!isPlainData(operation) || Array.isArray(operation)) return operation
  const copy = shallowCopy(operation as Container)
  const { path, from, value } = copy
  if (typeof from === 'string') copy['from'] = resolvePointer(from, root).pointer
  if (typeof path !== 'string') return copy
  const { pointer, field } = resolvePointer(path, root)
  return Object.assign(copy, { path: pointer, value: convert(value, field, onConflict) })
}

/** Rewrites a JSON Pointer with the API's field names, and returns the conversion rule for its target. */
function resolvePointer(pointer: string, root: Fields): { readonly pointer: string; readonly field: Field } {
  const segments = pointer.split('/')
  let field: Field = root
  for (let index = 1; index < segments.length; index++) {
    field = typeof field === 'object' ? fieldOf(field, segments[index]!) : undefined
    if (typeof field === 'string') segments[index] = field
  }
  return { pointer: segments.join('/'), field }
}

/** Copies a value with the API's field names. Without `onConflict`, client-node's value wins every conflict. */
function convert(root: unknown, rootField: Field, onConflict: OnConflict | undefined): unknown {
  const pending: { copy: Container; fields: Fields }[] = []
  // Copy each object only once, because YAML aliases or a cycle can refer to it many times.
  const copies = new Map<Fields, Map<object, Container>>()

  const visit = (value: unknown, field: Field): unknown => {
    if (field === MICRO_TIME) return isValidDate(value) ? microTime(new Date(value)) : value
    if (typeof field !== 'object' || !isPlainData(value)) return value
    const known = copies.getOrInsertComputed(field, () => new Map<object, Container>())
    if (!known.has(value)) {
      const copy = shallowCopy(value as Container)
      known.set(value, copy)
      pending.push({ copy, fields: field })
    }
    return known.get(value)
  }

  const result = visit(root, rootField)
  for (const { copy, fields } of pending) {
    for (const key of Object.keys(copy)) {
      const field = fieldOf(fields, key)
      if (typeof field !== 'string') copy[key] = visit(copy[key], field)
      else if (onConflict && hasConflict(copy[key], copy[field])) onConflict(key, field)
      else if (copy[key] !== undefined) rename(copy, key, field)
    }
  }
  return result
}

function fieldOf(fields: Fields, key: string): Field {
  const field = fields[Object.hasOwn(fields, key) ? key : '*']
  return typeof field === 'function' ? field() : field
}

/**
 * Whether a field has conflicting values under client-node's name and the API's name. An empty value under the API's
 * name does not count, because it is probably a template's default. Keeping an empty `from` would make a NetworkPolicy
 * admit every source.
 */
function hasConflict(ofModel: unknown, ofApi: unknown): boolean {
  const isEmpty = ofApi === undefined || ofApi === null || isEqualJson(ofApi, [])
  return ofModel !== undefined && !isEmpty && !isEqualJson(ofModel, ofApi)
}

/** Renames a key in place. It keeps the key order, because `createOrUpdate` compares objects as JSON text. */
function rename(object: Container, modelName: string, apiName: string): void {
  const renamed = object[modelName]
  // Skip `__proto__`, because assigning it would set the prototype.
  const entries = Object.entries(object).filter(([key]) => key !== '__proto__')
  for (const [key] of entries) delete object[key]
  for (const [key, value] of entries) {
    if (key === modelName || key === apiName) object[apiName] = renamed
    else object[key] = value
  }
}

function isPlainData(value: unknown): value is object {
  return (Array.isArray(value) || isRecord(value)) && typeof (value as Container)['toJSON'] !== 'function'
}

/** Avoids `instanceof`, which fails for a Date from another realm, as under Jest. */
function isValidDate(value: unknown): value is Date {
  return Object.prototype.toString.call(value) === '[object Date]' && !Number.isNaN(Number(value))
}
