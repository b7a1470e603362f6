import { goJSON, MAX_ERROR_TEXT, type FieldError } from '@freshread/core/apiserver'
import {
  child,
  invalid,
  notSupported,
  required,
  tooLong,
  tooMany,
  typeInvalid,
  type FieldPath,
} from './field-errors.ts'

type Code = 'type' | 'required' | 'enum' | 'tooLong' | 'maxItems' | 'maxProperties' | 'other'

/** What is wrong with a value. */
export interface Problem {
  /** Where, in the validator's own spelling: a leading dot below a nameless root. `undefined` for errors without a place. */
  readonly name: string | undefined
  readonly code: Code
  readonly message: string
  readonly value?: unknown
  readonly valid?: unknown
}

/** What was wrong, and how many checks were made: the closest of several failed alternatives is the one with most. */
export class Result {
  readonly errors: Problem[] = []
  matches = 0
  /** The texts of more errors than a look at each is cheap for. */
  #messages: Set<string> | undefined
  /** Characters in them. */
  #told = 0

  /** Nobody is told of more. */
  get full(): boolean {
    return this.#told > MAX_ERROR_TEXT
  }

  /** Each text counts once. */
  add(problem: Problem): void {
    const { message } = problem
    if (this.full) return
    if (this.#messages === undefined && this.errors.length >= 8) {
      this.#messages = new Set(this.errors.map((known) => known.message))
    }
    if (this.#messages?.has(message) ?? this.errors.some((known) => known.message === message)) return
    this.#messages?.add(message)
    this.#told += message.length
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

/** The same as an error of a field below `path`. */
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
    case 'maxItems':
    case 'maxProperties':
      return tooMany(at, problem.value as number, problem.valid as number)
    case 'type':
      return typeInvalid(at, value, problem.message)
    case 'other':
      return invalid(at, value, problem.message)
  }
}
