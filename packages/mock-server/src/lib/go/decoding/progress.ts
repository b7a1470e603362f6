import { maxSendBytes, newRequestEntityTooLarge } from '@freshread/core/apiserver'
import { isJsonNumber } from './numbers.ts'

/**
 * Makes of a JSON value what Go's JSON has of it after it was decoded as one type; `null` for nil.
 *
 * @param known what was decoded before, of which the value may have parts
 */
export type Decode = (value: unknown, at: Progress, known?: unknown) => unknown

/** A field of a struct, as errors tell of it. */
export interface FieldStep {
  readonly name: string
  /** Its path in Go's errors, with the embedded structs that JSON does not show. */
  readonly errorPath: string
  /** Name of the struct that has it, without its package. */
  readonly struct: string
}

/** A custom unmarshaler's error ends decoding at once; type errors are kept until the end, and the first one told. */
export class Fatal extends Error {}

/** Go stops counting here (`sigs.k8s.io/json: saveStrictError`). */
const MAX_UNKNOWN = 100

/** How far the decoding of one value has come, and what it has met. */
export class Progress {
  readonly unknown: string[] = []
  readonly empty: string[] = []
  /** The first type error. */
  error: string | undefined
  readonly #strict: boolean
  #filledIn = 0
  /** The way down to here: fields of structs, keys of maps, indexes of lists. */
  readonly #steps: (FieldStep | string | number)[] = []

  /** @param strict whether fields that a type does not have are noted */
  constructor(strict: boolean) {
    this.#strict = strict
  }

  /**
   * So many bytes are printed that nobody has given. Throws a 413 where they alone are more than any storage takes: of
   * `{}` in 3 MB come a million objects with all that Go fills in.
   */
  noteFilledIn(bytes: number): void {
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

  /** What is here is given, and empty. */
  noteEmpty(): void {
    this.empty.push(this.#path())
  }

  /** The struct here has no field of that name. */
  noteUnknown(name: string): void {
    if (!this.#strict || this.unknown.length >= MAX_UNKNOWN) return
    const path = below(this.#path(), name)
    if (!this.unknown.includes(path)) this.unknown.push(path)
  }

  /** What is here is of the wrong type. */
  noteMismatch(value: unknown, goName: string): void {
    this.error ??= this.mismatch(jsonKind(value), goName)
  }

  /** Go's text for something that is no value of the type that belongs here. */
  mismatch(what: string, goName: string): string {
    const fields = this.#steps.filter((step) => typeof step === 'object')
    const field = fields.at(-1)
    if (field === undefined) return `json: cannot unmarshal ${what} into Go value of type ${goName}`
    const path = fields.map(({ errorPath }) => errorPath).join('.')
    return `json: cannot unmarshal ${what} into Go struct field ${field.struct}.${path} of type ${goName}`
  }

  /** The place here as strict decoding tells it: `spec.containers[0].env`. */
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

/** What Go's errors call a value. */
export function jsonKind(value: unknown): string {
  if (value === null) return 'null'
  if (isJsonNumber(value)) return 'number'
  return Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value
}
