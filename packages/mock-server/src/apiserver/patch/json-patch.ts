import {
  compareUtf8,
  deepEqual,
  goJSON,
  goQuote,
  newBadRequest,
  newGenericServerResponse,
  newRequestEntityTooLarge,
  setOwn,
  utf8Length,
} from '@freshread/core/apiserver'
import type { FieldValidation } from '../../lib/go/decode-object.ts'
import { jsonKind } from './patch-type.ts'
import { isJsonObject } from '../../lib/go/json-object.ts'

/** A patch with more operations is rejected with a 413 (`pkg/endpoints/handlers/patch.go: maxJSONPatchOperations`). */
export const MAX_JSON_PATCH_OPERATIONS = 10_000

/**
 * The maximum number of bytes that `copy` operations may add, equal to the request body limit
 * (`pkg/server/config.go: jsonpatch.AccumulatedCopySizeLimit`).
 */
const MAX_COPIED_BYTES = 3 * 1024 * 1024

/** A JSON patch operation. Its required fields are checked only when it is applied. */
interface Operation {
  readonly [field: string]: unknown
}

const knownFields: ReadonlySet<string> = new Set(['op', 'path', 'from', 'value'])

/**
 * Applies an RFC 6902 patch as kube-apiserver's library does, which is more lenient than the RFC: `replace` sets a
 * missing field, `copy` of a missing field sets null, negative indices count from the end, and `test` treats a missing
 * value as null. The object is not modified. Throws a 400, 413 or 422 for an invalid patch.
 */
export function applyJsonPatch(object: unknown, patch: unknown, validation: FieldValidation): unknown {
  const operations = checkOperations(patch, validation)
  if (operations.length > MAX_JSON_PATCH_OPERATIONS) {
    throw newRequestEntityTooLarge(
      `The allowed maximum operations in a JSON patch is ${MAX_JSON_PATCH_OPERATIONS}, got ${operations.length}`,
    )
  }
  try {
    return patchJson(object, operations)
  } catch (error) {
    if (error instanceof DoesNotApply) throw newGenericServerResponse(422)
    throw error
  }
}

/**
 * Applies decoded operations, such as those of a webhook or a policy. The object is not modified.
 *
 * @throws {@link DoesNotApply}
 */
export function patchJson(object: unknown, operations: readonly Operation[]): unknown {
  const document = new Document(object)
  for (const operation of operations) document.run(operation)
  return document.finish()
}

/** Returns the strict decoding error for each unknown field of an operation, such as `unknown field "[0].foo"`. */
export function unknownOperationFields(patch: unknown): string[] {
  if (!Array.isArray(patch)) return []
  return patch.flatMap((operation: unknown, i) =>
    isJsonObject(operation)
      ? Object.keys(operation)
          .filter((field) => !knownFields.has(field))
          .map((field) => `unknown field "[${i}].${field}"`)
      : [],
  )
}

/** Returns the operations of a patch. Throws a 400 if it is not a list of operations. */
export function checkOperations(patch: unknown, validation: FieldValidation): readonly Operation[] {
  // With field validation, upstream first decodes the patch into a different Go type, which changes the error messages.
  const [prefix, list] =
    validation === 'Ignore' ? ['', 'jsonpatch.Patch'] : ['error decoding patch: ', '[]handlers.jsonPatchOp']
  const mismatch = (value: unknown, where: string): never => {
    throw newBadRequest(`${prefix}json: cannot unmarshal ${jsonKind(value)} into ${where}`)
  }
  if (patch === null) return []
  if (!Array.isArray(patch)) return mismatch(patch, `Go value of type ${list}`)
  for (const [i, operation] of (patch as unknown[]).entries()) {
    if (operation === null) continue
    if (!isJsonObject(operation)) {
      const item =
        validation === 'Ignore' ? `Patch.${i} of type jsonpatch.Operation` : 'Go value of type handlers.jsonPatchOp'
      return mismatch(operation, item)
    }
    if (validation === 'Ignore') continue
    for (const field of ['op', 'path', 'from']) {
      const value = operation[field]
      if (value !== undefined && value !== null && typeof value !== 'string') {
        mismatch(value, `Go struct field jsonPatchOp.${field} of type string`)
      }
    }
  }
  return (patch as (Operation | null)[]).map((operation) => operation ?? {})
}

/** Thrown for a patch that cannot be applied. The message matches that of upstream's JSON patch library. */
export class DoesNotApply extends Error {}

/** Thrown when a `test` operation fails. */
export class TestFailed extends DoesNotApply {}

type Container = Record<string, unknown> | unknown[]

/** A copy-on-write document. An object or array is copied when an operation first traverses it. */
class Document {
  #root: unknown
  readonly #copies = new Set<unknown>()
  /** The number of JSON bytes that `copy` operations have added. */
  #copied = 0

  constructor(root: unknown) {
    this.#root = root
  }

  run(operation: Operation): void {
    const kind = operation['op']
    const path = textAt(operation, 'path')
    const from = textAt(operation, 'from')
    const value = operation['value'] ?? null
    switch (kind) {
      case 'add':
      case 'remove': {
        if (path === undefined) throw new DoesNotApply(`${kind} operation failed to decode path: ${MISSING}`)
        const missing = `${kind} operation does not apply: doc is missing path: "${path}": ${MISSING}`
        const [container, key] = this.#container(path, missing)
        return within(`error in ${kind} for path: '${path}'`, () =>
          kind === 'add' ? add(container, key, value) : remove(container, key),
        )
      }
      case 'replace':
        return this.#replace(decoded(kind, path), value)
      case 'move':
        return this.#move(decoded(kind, from, 'from'), decoded(kind, path))
      case 'copy':
        return this.#copy(decoded(kind, from, 'from'), decoded(kind, path))
      case 'test':
        return this.#test(decoded(kind, path), value)
      default:
        throw new DoesNotApply(`Unexpected kind: ${typeof kind === 'string' ? kind : 'unknown'}`)
    }
  }

  /**
   * Returns the patched document. Every object on an operation's path gets sorted keys, because upstream decodes those
   * objects into Go maps and encodes them again.
   */
  finish(): unknown {
    return this.#sorted(this.#own(this.#root))
  }

  #sorted(value: unknown): unknown {
    if (!this.#copies.has(value)) return value
    if (Array.isArray(value)) return value.map((item) => this.#sorted(item))
    const out: Record<string, unknown> = {}
    for (const key of Object.keys(value as object).sort(compareUtf8)) {
      setOwn(out, key, this.#sorted((value as Record<string, unknown>)[key]))
    }
    return out
  }

  /** Returns a shallow copy that is safe to modify. Scalars and earlier copies are returned unchanged. */
  #own(value: unknown): unknown {
    if (!isContainer(value) || this.#copies.has(value)) return value
    const copy: unknown = Array.isArray(value) ? [...(value as unknown[])] : { ...value }
    this.#copies.add(copy)
    return copy
  }

  /**
   * Returns the parent container and the last segment of a path. If the parent does not exist, throws an error with the
   * message `missing`.
   */
  #container(path: string, missing: string): [container: Container, key: string] {
    const parts = pointer(path)
    if (parts.length === 0) throw new DoesNotApply(missing)
    let here = (this.#root = this.#own(this.#root)) as Container
    for (const part of parts.slice(0, -1)) {
      const key = Array.isArray(here) ? validIndex(here, part) : part
      const next = key === undefined ? undefined : this.#own(read(here, key))
      if (!isContainer(next)) throw new DoesNotApply(missing)
      setOwn(here, String(key), next)
      here = next
    }
    return [here, parts.at(-1)!]
  }

  #move(from: string, path: string): void {
    const missing = `move operation does not apply: doc is missing`
    const [source, key] = this.#container(from, `${missing} from path: ${from}: ${MISSING}`)
    const value = within(`error in move for path: '${key}'`, () => {
      const moved = get(source, key)
      remove(source, key)
      return moved
    })
    const [target, name] = this.#container(path, `${missing} destination path: ${path}: ${MISSING}`)
    within(`error in move for path: '${path}'`, () => add(target, name, value))
  }

  #copy(from: string, path: string): void {
    const missing = `copy operation does not apply: doc is missing`
    const [source, key] = this.#container(from, `${missing} from path: ${from}: ${MISSING}`)
    within(`error in copy for from: '${from}'`, () => get(source, key))
    // `#container` marks each object along a path for key sorting (see `finish`). The source value may be an object on the
    // destination path, and then its copy needs sorted keys too. So resolve the destination before copying the source.
    const [target, name] = this.#container(path, `${missing} destination path: ${path}: ${MISSING}`)
    const value = this.#sorted(get(source, key)) ?? null
    this.#copied += utf8Length(goJSON(value))
    if (this.#copied > MAX_COPIED_BYTES) {
      const size = `the accumulated size increase of copy is ${this.#copied}, exceeding the limit ${MAX_COPIED_BYTES}`
      throw new DoesNotApply(`Unable to complete the copy, ${size}`)
    }
    within('error while adding value during copy', () => add(target, name, value))
  }

  #replace(path: string, value: unknown): void {
    if (path === '') {
      if (!isContainer(value)) throw new DoesNotApply('replace operation value must be object or array: %!w(<nil>)')
      this.#root = value
      return
    }
    const missing = 'replace operation does not apply: doc is missing'
    const [container, key] = this.#container(path, `${missing} path: ${path}: ${MISSING}`)
    if (!Array.isArray(container)) {
      setOwn(container, key, value)
      return
    }
    const at = validIndex(container, key)
    if (at === undefined) throw new DoesNotApply(`${missing} key: ${path}: ${MISSING}`)
    container[at] = value
  }

  #test(path: string, expected: unknown): void {
    const compare = (actual: unknown): void => {
      if (!deepEqual(actual, expected)) throw new TestFailed(`testing value ${path} failed: test failed`)
    }
    if (path === '') {
      compare(this.#root)
      return
    }
    const missing = `test operation does not apply: is missing path: ${path}: ${MISSING}`
    const [container, key] = this.#container(path, missing)
    compare(within(`error in test for path: '${path}'`, () => get(container, key)) ?? null)
  }
}

const MISSING = 'missing value'

function textAt(operation: Operation, name: string): string | undefined {
  const value = operation[name]
  return typeof value === 'string' ? value : undefined
}

function decoded(kind: string, path: string | undefined, field: 'path' | 'from' = 'path'): string {
  if (path !== undefined) return path
  const what = field === 'path' ? 'operation missing path field' : 'operation, missing from field'
  throw new DoesNotApply(`${kind} operation failed to decode ${field}: ${what}: ${MISSING}`)
}

/** Runs `run`, and prefixes the message of a DoesNotApply error with `where`. */
function within<T>(where: string, run: () => T): T {
  try {
    return run()
  } catch (error) {
    throw error instanceof DoesNotApply ? new DoesNotApply(`${where}: ${error.message}`) : error
  }
}

function get(container: Container, key: string): unknown {
  return read(container, Array.isArray(container) ? index(container, key) : key)
}

function add(container: Container, key: string, value: unknown): void {
  if (!Array.isArray(container)) setOwn(container, key, value)
  else if (key === '-') container.push(value)
  else {
    const at = within(`value was not a proper array index: '${key}'`, () => integer(key))
    container.splice(checkedIndex(at, container.length + 1), 0, value)
  }
}

function remove(container: Container, key: string): void {
  if (Array.isArray(container)) container.splice(index(container, key), 1)
  else if (Object.hasOwn(container, key)) delete container[key]
  else throw new DoesNotApply(`Unable to remove nonexistent key: ${key}: ${MISSING}`)
}

function isContainer(value: unknown): value is Container {
  return Array.isArray(value) || isJsonObject(value)
}

function read(container: Container, key: string | number): unknown {
  return Object.hasOwn(container, key) ? (container as Record<string | number, unknown>)[key] : undefined
}

/** Splits a JSON pointer into unescaped segments. The pointer to the whole document, `''`, has no segments. */
function pointer(path: string): string[] {
  // Anything before the first slash is ignored.
  return path
    .split('/')
    .slice(1)
    .map((part) => part.replace(/~[01]/g, (escaped) => (escaped === '~1' ? '/' : '~')))
}

function integer(part: string): number {
  if (!/^[+-]?\d+$/.test(part)) throw new DoesNotApply(`strconv.Atoi: parsing ${goQuote(part)}: invalid syntax`)
  return Number(part)
}

/** Checks the bounds of a list index. A negative index counts from the end. */
function checkedIndex(given: number, length: number): number {
  const at = given < 0 ? given + length : given
  if (at >= 0 && at < length) return at
  throw new DoesNotApply(`Unable to access invalid index: ${given}: invalid array index`)
}

const index = (list: readonly unknown[], part: string): number => checkedIndex(integer(part), list.length)

function validIndex(list: readonly unknown[], part: string): number | undefined {
  try {
    return index(list, part)
  } catch {
    return undefined
  }
}
