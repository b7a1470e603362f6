import { goJSON, MAX_ERROR_TEXT, type FieldError } from '@freshread/core/apiserver'
import {
  child,
  invalid,
  notSupported,
  required,
  tooFew,
  tooLong,
  tooMany,
  tooShort,
  typeInvalid,
  type FieldPath,
} from './field-errors.ts'

type Code = 'type' | 'required' | 'enum' | 'tooLong' | 'tooShort' | 'tooFew' | 'maxItems' | 'maxProperties' | 'other'

/** A schema validation error. */
export interface Problem {
  /** The path as kube-openapi writes it, which may start with a dot; `undefined` if the error has no path. */
  readonly name: string | undefined
  readonly code: Code
  readonly message: string
  readonly value?: unknown
  readonly valid?: unknown
}

/**
 * Collects validation errors, and counts the checks that passed. If all alternatives of an `anyOf` or `oneOf` fail, the
 * count selects the closest alternative, and only that alternative's errors are reported.
 */
export class Result {
  readonly errors: Problem[] = []
  matches = 0
  /** The messages so far, for finding duplicates. Created only when there are too many errors for a linear search. */
  #messages: Set<string> | undefined
  /** The total length of the messages. */
  #textLength = 0

  /** Whether the messages have reached the size limit, after which further errors are dropped. */
  get full(): boolean {
    return this.#textLength > MAX_ERROR_TEXT
  }

  /** Adds an error, unless one with the same message exists. */
  add(problem: Problem): void {
    const { message } = problem
    if (this.full) return
    if (this.#messages === undefined && this.errors.length >= 8) {
      this.#messages = new Set(this.errors.map((known) => known.message))
    }
    if (this.#messages?.has(message) ?? this.errors.some((known) => known.message === message)) return
    this.#messages?.add(message)
    this.#textLength += message.length
    this.errors.push(problem)
  }

  merge(other: Result): void {
    for (const problem of other.errors) this.add(problem)
    this.matches += other.matches
  }

  get valid(): boolean {
    return this.errors.length === 0
  }
}

/** Converts a problem to a FieldError whose field path starts with `path`. */
export function toFieldError(path: FieldPath, problem: Problem): FieldError {
  if (problem.name === undefined) return invalid(path, '', problem.message)
  const name = problem.name.replace(/^\./, '')
  const at = name === '' ? path : child(path, name)
  const value = problem.value ?? ''
  switch (problem.code) {
    case 'required':
      return required(at)
    case 'enum':
      return notSupported(
        at,
        problem.value,
        (problem.valid as readonly unknown[]).map((v) => (typeof v === 'string' ? v : goJSON(v))),
      )
    case 'tooLong':
      return tooLong(at, problem.valid as number)
    case 'tooShort':
      return tooShort(at, problem.valid as number)
    case 'tooFew':
      return tooFew(at, problem.value as number, problem.valid as number)
    case 'maxItems':
    case 'maxProperties':
      return tooMany(at, problem.value as number, problem.valid as number)
    case 'type':
      return typeInvalid(at, value, problem.message)
    case 'other':
      return invalid(at, value, problem.message)
  }
}
