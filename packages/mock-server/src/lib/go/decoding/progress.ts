import { maxSendBytes, newRequestEntityTooLarge } from '@freshread/core/apiserver'
import { isJsonNumber } from './numbers.ts'

/**
 * Returns the JSON value that Go would produce by unmarshaling `value` into a Go type and marshaling the result. Go's
 * nil is returned as `null`.
 *
 * @param known a previously decoded value. Fields that `value` shares with it are not decoded again
 */
export type Decode = (value: unknown, at: Progress, known?: unknown) => unknown

/** A struct field in an error path. */
export interface FieldStep {
  readonly name: string
  /** The field's name in Go's error messages. A field of an embedded struct is prefixed with that struct's name. */
  readonly errorPath: string
  /** The name of the containing struct, without its package. */
  readonly struct: string
}

/**
 * An error from a custom unmarshaler, which aborts decoding immediately. An ordinary type mismatch does not: decoding
 * continues, and the first mismatch is reported at the end.
 */
export class Fatal extends Error {}

/** Go records at most this many unknown fields (`sigs.k8s.io/json: saveStrictError`). */
const MAX_UNKNOWN = 100

/** The state of one decode: the current path, and the errors and empty values found so far. */
export class Progress {
  readonly unknown: string[] = []
  readonly empty: string[] = []
  /** The first type error. */
  error: string | undefined
  readonly #strict: boolean
  #filledIn = 0
  /** The current path, as struct fields, map keys and list indexes. */
  readonly #steps: (FieldStep | string | number)[] = []

  /** @param strict whether to record unknown fields */
  constructor(strict: boolean) {
    this.#strict = strict
  }

  /**
   * Counts the bytes that decoding adds by filling in Go's zero values. Throws a 413 if these bytes alone exceed the
   * storage's size limit. Without this limit, a 3 MB body with a million `{}` would expand to a million full structs.
   */
  countZeroBytes(bytes: number): void {
    this.#filledIn += bytes
    if (this.#filledIn > maxSendBytes) {
      throw newRequestEntityTooLarge(`what its objects leave out has more than ${maxSendBytes} bytes`)
    }
  }

  enter(step: FieldStep | string | number): void {
    this.#steps.push(step)
  }

  leave(): void {
    this.#steps.pop()
  }

  /** Records that the current value is present but empty. */
  noteEmpty(): void {
    this.empty.push(this.#path())
  }

  /** Records an unknown field of the current struct. */
  noteUnknown(name: string): void {
    if (!this.#strict || this.unknown.length >= MAX_UNKNOWN) return
    const path = below(this.#path(), name)
    if (!this.unknown.includes(path)) this.unknown.push(path)
  }

  /** Records that the current value has the wrong type. */
  noteMismatch(value: unknown, goName: string): void {
    this.error ??= this.mismatch(jsonKind(value), goName)
  }

  /** Returns Go's error message for a type mismatch at the current path. */
  mismatch(what: string, goName: string): string {
    const fields = this.#steps.filter((step) => typeof step === 'object')
    const field = fields.at(-1)
    if (field === undefined) return `json: cannot unmarshal ${what} into Go value of type ${goName}`
    const path = fields.map(({ errorPath }) => errorPath).join('.')
    return `json: cannot unmarshal ${what} into Go struct field ${field.struct}.${path} of type ${goName}`
  }

  /** The current path in the format of strict decoding errors: `spec.containers[0].env`. */
  #path(): string {
    let path = ''
    for (const step of this.#steps) {
      path = typeof step === 'number' ? `${path}[${step}]` : below(path, typeof step === 'string' ? step : step.name)
    }
    return path
  }
}

function below(path: string, name: string): string {
  return path === '' ? name : `${path}.${name}`
}

/** The name of a value's JSON type in Go's errors. */
export function jsonKind(value: unknown): string {
  if (value === null) return 'null'
  if (isJsonNumber(value)) return 'number'
  return Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value
}
