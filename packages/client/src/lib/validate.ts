import { ownError } from './caller-stack.ts'
import { inheritedValue } from './inherited-value.ts'
import { placeRemedy } from './option-places.ts'

/** The values that an option accepts. */
export interface Rule {
  /** The value may be a credential, so error messages must not quote it. */
  readonly isSecret?: boolean
  /** Completes the message `option "x" must be …`. */
  readonly expected: string
  /** A sentence that says how to fix the value. It is appended to the error message. */
  readonly remedy?: string
  test(value: unknown): boolean
}

/** One rule for each option of `T`. */
export type Rules<T> = { readonly [Name in keyof T]-?: Rule }

export const duration: Rule = {
  expected: 'a number of milliseconds, 0 or more',
  test: (value) => typeof value === 'number' && value >= 0,
}

export function atLeast(minimum: number): Rule {
  return { expected: `a number, ${minimum} or more`, test: (value) => typeof value === 'number' && value >= minimum }
}

export function ofType(type: 'boolean' | 'function' | 'string'): Rule {
  return { expected: `a ${type}`, test: (value) => typeof value === type }
}

export function oneOf(...values: readonly string[]): Rule {
  return { expected: values.map(describeValue).join(' or '), test: (value) => values.includes(value as string) }
}

/** Whether a value is an ordinary object, rather than an array, a promise, a Map or another built-in object. */
export function isRecord(value: unknown): value is object {
  return Object.prototype.toString.call(value) === '[object Object]'
}

export function matching(pattern: RegExp, expected: string): Rule {
  return { expected, test: (value) => typeof value === 'string' && pattern.test(value) }
}

export function wholeNumber(minimum: number, maximum: number): Rule {
  return {
    expected: `a whole number from ${minimum} to ${maximum}`,
    test: (value) => Number.isInteger(value) && (value as number) >= minimum && (value as number) <= maximum,
  }
}

export function withMethods(...methods: readonly string[]): Rule {
  return {
    expected: `an object with the methods ${methods.join(', ')}`,
    test: (value) => methods.every((name) => typeof (Object(value) as Record<string, unknown>)[name] === 'function'),
  }
}

/**
 * Returns the options whose value is not `undefined`, ready to be spread over defaults.
 *
 * @param owner the class or function that errors name
 * @throws TypeError for an unknown option or an invalid value
 */
export function validateOptions<T extends object>(owner: string, options: T | undefined, rules: Rules<T>): T {
  if (options && typeof options !== 'object') {
    throw ownError(new TypeError(`${owner}: options must be an object, got ${describeSecret(options)}`))
  }
  const given: Record<string, unknown> = {}
  for (const [name, value] of Object.entries(withInherited(options ?? {}, rules))) {
    if (value === undefined) continue
    checkOptionName(owner, name, rules)
    checkOption(owner, name, value, rules[name as keyof T])
    given[name] = value
  }
  return given as T
}

/**
 * Returns options whose known names are all own properties, so that a spread keeps them. An instance of a class may
 * inherit an option, as an `AbortController` does its `signal`.
 *
 * @param known has a key for each option
 */
export function withInherited<T>(options: T, known: object): T {
  if (!options || typeof options !== 'object' || Object.getPrototypeOf(options) === Object.prototype) return options
  // The call would otherwise ignore the signal.
  if ('throwIfAborted' in options) throw ownError(new TypeError('The options are an AbortSignal. Pass { signal }'))
  const inherited = Object.keys(known).filter((name) => name in options && !Object.hasOwn(options, name))
  if (inherited.length === 0) return options
  return { ...options, ...Object.fromEntries(inherited.map((name) => [name, inheritedValue(options, name)])) }
}

/** Throws a TypeError unless a result of `validateOptions` has each of `names`. */
export function requireOptions(owner: string, options: object, names: readonly string[]): void {
  const missing = names.find((name) => !(name in options))
  if (missing) throw ownError(new TypeError(`${owner}: option "${missing}" is required`))
}

/** Throws a TypeError unless there is a rule for `name`. */
export function checkOptionName(owner: string, name: string, rules: object): void {
  if (Object.hasOwn(rules, name)) return
  throw ownError(new TypeError(`${owner}: unknown option "${name}"; ${suggest(name, Object.keys(rules))}`))
}

/** Throws a TypeError unless `value` is `undefined` or satisfies `rule`. */
export function checkOption(owner: string, name: string, value: unknown, rule: Rule): void {
  if (value === undefined || rule.test(value)) return
  const given = (rule.isSecret ? describeSecret : describeValue)(value)
  const remedy = rule.remedy ? `. ${rule.remedy}` : ''
  throw ownError(new TypeError(`${owner}: option "${name}" must be ${rule.expected}, got ${given}${remedy}`))
}

/**
 * Like `describeValue`, but names only the type of a string or a number. Use it for a possible credential, and for the
 * result of any callback that may receive a Secret.
 */
export function describeSecret(value: unknown): string {
  return ['string', 'number', 'bigint'].includes(typeof value) ? `a ${typeof value}` : describeValue(value)
}

/** Matches an object that is serialized as JSON or YAML. */
const SERIALIZED_OBJECT = /\{\s*("|[\w.-]+:\s)|\n[ \t]*[\w.-]+:\s/

/** A short rendering for error messages. Objects may hold credentials, so they are not printed, even if serialized. */
export function describeValue(value: unknown): string {
  if (typeof value === 'string' && SERIALIZED_OBJECT.test(value)) return '<JSON or YAML text>'
  if (typeof value === 'string') return JSON.stringify(value.length > 60 ? `${value.slice(0, 60)}…` : value)
  if (typeof value === 'function') return 'a function'
  if (Array.isArray(value)) return 'an array'
  return typeof value === 'object' && value !== null ? 'an object' : String(value)
}

/** Returns advice for an unknown option: where it belongs, the closest valid name, or the list of valid names. */
export function suggest(unknown: string, names: readonly string[]): string {
  const remedy = placeRemedy(unknown, names)
  if (remedy) return remedy
  const closest = closestName(unknown, names)
  return closest ? `did you mean "${closest}"?` : `the options are ${names.join(', ')}`
}

/** The most similar name, unless it differs in half of its letters. */
export function closestName(unknown: string, names: readonly string[]): string | undefined {
  const distanceTo = (name: string): number => editDistance(unknown.toLowerCase(), name.toLowerCase())
  return names
    .filter((name) => distanceTo(name) < Math.max(unknown.length, name.length) / 2)
    .sort((a, b) => distanceTo(a) - distanceTo(b))[0]
}

/** Levenshtein distance. */
function editDistance(a: string, b: string): number {
  let previous = Array.from({ length: b.length + 1 }, (_, column) => column)
  for (let row = 0; row < a.length; row++) {
    const current = [row + 1]
    for (let column = 0; column < b.length; column++) {
      const substitution = previous[column]! + (a[row] === b[column] ? 0 : 1)
      current.push(Math.min(substitution, previous[column + 1]! + 1, current[column]! + 1))
    }
    previous = current
  }
  return previous[b.length]!
}
