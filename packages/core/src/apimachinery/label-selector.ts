import { errorText } from './api-errors.ts'
import { errorsOf, invalid, notSupported, omittedError, type FieldError } from './field-error.ts'
import { compareUtf8, sortedUtf8 } from './utf8-order.ts'
import { isLabelKey, isLabelValue } from './names.ts'
import { tryParseInt64 } from './parse-int.ts'

/** Label values by key. */
export type LabelSet = Readonly<Record<string, string>>

/** A label selector operator (`apimachinery: pkg/selection`). */
export type LabelOperator = 'in' | 'notin' | '=' | '==' | '!=' | 'gt' | 'lt' | 'exists' | '!'

const binaryOperators: readonly LabelOperator[] = ['in', 'notin', '=', '==', '!=', 'gt', 'lt']
const validOperators: readonly string[] = [...binaryOperators, 'exists', '!']

/** A list of at most this many values or requirements is searched one by one, which is faster than using a Set or Map. */
const MAX_LINEAR_SCAN = 16

const NONE: readonly string[] = []

/** One condition of a label selector. */
export class LabelRequirement {
  readonly key: string
  readonly operator: LabelOperator
  readonly values: readonly string[]
  readonly #bound: number | bigint | undefined
  /** A Set of `values` for fast lookups. It is built only if there are more than `MAX_LINEAR_SCAN` values. */
  #lookup: ReadonlySet<string> | undefined

  private constructor(key: string, operator: LabelOperator, values: readonly string[]) {
    this.key = key
    this.operator = operator
    this.values = values
    this.#bound = operator === 'gt' || operator === 'lt' ? tryParseInt64(values[0] ?? '') : undefined
  }

  /** Creates a requirement, or throws a SyntaxError that lists every problem (`labels.NewRequirement`). */
  static of(key: string, operator: LabelOperator, values: readonly string[]): LabelRequirement {
    const errors = errorsOf(() => validateRequirement(key, operator, values))
    if (errors.length > 0) throw new SyntaxError(errorText(errors))
    return new LabelRequirement(key, operator, values)
  }

  /** Creates a requirement without validating it. Use it for keys and values that come from stored objects. */
  static unchecked(key: string, operator: LabelOperator, values: readonly string[]): LabelRequirement {
    return new LabelRequirement(key, operator, values)
  }

  /**
   * Merges requirements that have the same label key into an equivalent, shorter list. All `in`, `=` and `==`
   * requirements become one `in`, and all `notin` and `!=` requirements become one `notin`. For each other operator,
   * only the strictest requirement is kept.
   * @internal
   */
  static joined(requirements: readonly LabelRequirement[]): LabelRequirement[] {
    const { key } = requirements[0]!
    let allowed: readonly string[] | undefined
    const excluded = new Set<string>()
    const others = new Map<LabelOperator, LabelRequirement>()
    for (const requirement of requirements) {
      const { operator, values } = requirement
      if (operator === 'in' || operator === '=' || operator === '==') {
        allowed = allowed?.filter((value) => requirement.#has(value)) ?? values
      } else if (operator === 'notin' || operator === '!=') for (const value of values) excluded.add(value)
      else {
        const known = others.get(operator)
        if (known === undefined || !known.#implies(requirement)) others.set(operator, requirement)
      }
    }
    const few = [...others.values()]
    if (allowed !== undefined) few.push(new LabelRequirement(key, 'in', allowed))
    if (excluded.size > 0) few.push(new LabelRequirement(key, 'notin', [...excluded]))
    return few
  }

  /**
   * Whether all values are valid label values. For `gt` and `lt`, the value must also be an integer.
   * @internal
   */
  hasValidValues(): boolean {
    if (this.#bound === undefined && (this.operator === 'gt' || this.operator === 'lt')) return false
    return this.values.every((value) => isLabelValue(value).length === 0)
  }

  matches(labels: LabelSet | undefined): boolean {
    const value = labels !== undefined && Object.hasOwn(labels, this.key) ? labels[this.key] : undefined
    switch (this.operator) {
      case '=':
      case '==':
      case 'in':
        return value !== undefined && this.#has(value)
      case '!=':
      case 'notin':
        return value === undefined || !this.#has(value)
      case 'exists':
        return value !== undefined
      case '!':
        return value === undefined
      case 'gt':
      case 'lt': {
        const number = value === undefined ? undefined : tryParseInt64(value)
        if (number === undefined || this.#bound === undefined) return false
        return this.operator === 'gt' ? number > this.#bound : number < this.#bound
      }
    }
  }

  #has(value: string): boolean {
    if (this.values.length <= MAX_LINEAR_SCAN) return this.values.includes(value)
    this.#lookup ??= new Set(this.values)
    return this.#lookup.has(value)
  }

  /** Whether this requirement is at least as strict as `other`, which has the same key and operator. */
  #implies(other: LabelRequirement): boolean {
    if (this.#bound === undefined) return true
    if (other.#bound === undefined) return false
    return this.operator === 'gt' ? this.#bound >= other.#bound : this.#bound <= other.#bound
  }

  toString(): string {
    const values = sortedUtf8(this.values).join(',')
    switch (this.operator) {
      case 'exists':
        return this.key
      case '!':
        return `!${this.key}`
      case 'in':
      case 'notin':
        return `${this.key} ${this.operator} (${values})`
      case 'gt':
        return `${this.key}>${values}`
      case 'lt':
        return `${this.key}<${values}`
      default:
        return `${this.key}${this.operator}${values}`
    }
  }
}

function validateRequirement(key: string, operator: LabelOperator, values: readonly string[]): FieldError[] {
  const errors: FieldError[] = []
  const keyError = labelKeyError(key, 'key')
  if (keyError !== undefined) errors.push(keyError)
  switch (operator) {
    case 'in':
    case 'notin':
      if (values.length === 0) {
        errors.push(invalid('values', values, "for 'in', 'notin' operators, values set can't be empty"))
      }
      break
    case '=':
    case '==':
    case '!=':
      if (values.length !== 1) {
        errors.push(invalid('values', values, 'exact-match compatibility requires one single value'))
      }
      break
    case 'exists':
    case '!':
      if (values.length !== 0) {
        errors.push(invalid('values', values, 'values set must be empty for exists and does not exist'))
      }
      break
    case 'gt':
    case 'lt':
      if (values.length !== 1) {
        errors.push(invalid('values', values, "for 'Gt', 'Lt' operators, exactly one value is required"))
      }
      for (const [i, value] of values.entries()) {
        if (tryParseInt64(value) === undefined) {
          errors.push(invalid(`values[${i}]`, value, "for 'Gt', 'Lt' operators, the value must be an integer"))
        }
      }
      break
    default:
      errors.push(notSupported('operator', operator, validOperators))
  }
  for (const [i, value] of values.entries()) {
    // Stop at the error limit, because further errors would not be reported.
    if (errors.at(-1) === omittedError) break
    const problems = isLabelValue(value)
    if (problems.length > 0) errors.push(invalid(`values[${i}][${key}]`, value, problems.join('; ')))
  }
  return errors
}

function labelKeyError(key: string, path: string): FieldError | undefined {
  const problems = isLabelKey(key)
  return problems.length > 0 ? invalid(path, key, problems.join('; ')) : undefined
}

/**
 * Selects objects whose labels meet all requirements (`apimachinery: pkg/labels: Selector`). An empty selector matches
 * everything.
 */
export class LabelSelector {
  readonly requirements: readonly LabelRequirement[]
  #byKey: ReadonlyMap<string, readonly LabelRequirement[]> | undefined
  /** The number of label keys that an object must have to match. */
  #requiredKeyCount = 0

  constructor(requirements: readonly LabelRequirement[]) {
    this.requirements = requirements
  }

  static readonly everything: LabelSelector = new LabelSelector([])

  /**
   * Parses a selector such as `a=b,c!=d,e in (f,g),h notin (i),j,!k,l>1`. Throws a SyntaxError with upstream's message
   * for invalid input.
   */
  static parse(text: string): LabelSelector {
    if (text === '') return LabelSelector.everything
    return new LabelSelector(new Parser(text).parse())
  }

  /** Whether the selector matches everything. */
  get empty(): boolean {
    return this.requirements.length === 0
  }

  matches(labels: LabelSet | undefined): boolean {
    if (this.requirements.length > MAX_LINEAR_SCAN) return this.#matchesMany(labels ?? {})
    for (const requirement of this.requirements) {
      if (!requirement.matches(labels)) return false
    }
    return true
  }

  /**
   * Matches a selector with more than `MAX_LINEAR_SCAN` requirements. For speed, it loops over the object's labels
   * instead of over all the requirements.
   */
  #matchesMany(labels: LabelSet): boolean {
    const byKey = (this.#byKey ??= this.#group())
    let found = 0
    for (const key of Object.keys(labels)) {
      const own = byKey.get(key)
      if (own === undefined) continue
      if (!own.every((requirement) => requirement.matches(labels))) return false
      if (requiresLabel(own)) found++
    }
    return found === this.#requiredKeyCount
  }

  /** Groups the requirements by key, and merges those with the same key. */
  #group(): ReadonlyMap<string, readonly LabelRequirement[]> {
    const byKey = new Map<string, LabelRequirement[]>()
    for (const requirement of this.requirements) {
      byKey.getOrInsertComputed(requirement.key, () => []).push(requirement)
    }
    for (const [key, own] of byKey) {
      if (own.length > 1) byKey.set(key, LabelRequirement.joined(own))
      if (requiresLabel(own)) this.#requiredKeyCount++
    }
    return byKey
  }

  /** Returns the value that the selector requires this label to equal, or `undefined` if it requires no single value. */
  requiresExactMatch(label: string): string | undefined {
    const requirement = this.requirements.find((requirement) => requirement.key === label)
    if (requirement === undefined || requirement.values.length !== 1) return undefined
    const { operator } = requirement
    return operator === '=' || operator === '==' || operator === 'in' ? requirement.values[0] : undefined
  }

  /** Formats the selector in the syntax that {@link LabelSelector.parse} accepts. */
  toString(): string {
    return [...this.requirements].sort((a, b) => compareUtf8(a.key, b.key)).join(',')
  }
}

/** Given the requirements for one label key, returns whether an object must have that label to match. */
function requiresLabel(requirements: readonly LabelRequirement[]): boolean {
  return requirements.some((requirement) => !requirement.matches(undefined))
}

/** Maps each binary operator as it is written in a selector, such as `>`, to its LabelOperator. */
const operators: ReadonlyMap<string, LabelOperator> = new Map([
  ['in', 'in'],
  ['notin', 'notin'],
  ['=', '='],
  ['==', '=='],
  ['!=', '!='],
  ['>', 'gt'],
  ['<', 'lt'],
])

/** Parses a label selector, with upstream's error messages (`apimachinery: pkg/labels/selector.go: Parser`). */
class Parser {
  readonly #tokens: Tokens

  constructor(text: string) {
    this.#tokens = new Tokens(text)
  }

  parse(): LabelRequirement[] {
    const tokens = this.#tokens
    const requirements: LabelRequirement[] = []
    if (tokens.is('')) return requirements
    for (let expected = "!, identifier, or 'end of string'"; ; expected = "identifier after ','") {
      if (!tokens.isIdentifier && !tokens.is('!')) throw this.#unexpected(`, expected: ${expected}`)
      requirements.push(this.#parseRequirement())
      if (tokens.is('')) return requirements
      if (!tokens.is(',')) throw this.#unexpected(", expected: ',' or 'end of string'")
      tokens.take()
    }
  }

  #parseRequirement(): LabelRequirement {
    try {
      const isNegated = this.#tokens.is('!')
      if (isNegated) this.#tokens.take()
      const key = this.#parseIdentifier()
      // Upstream validates the key with a nil field path, so its error message shows `<nil>` as the field name.
      const error = labelKeyError(key, '<nil>')
      if (error !== undefined) throw new SyntaxError(error.message)
      if (isNegated || this.#isAtEnd()) return LabelRequirement.unchecked(key, isNegated ? '!' : 'exists', NONE)
      const operator = operators.get(this.#tokens.current)
      if (operator === undefined) throw this.#unexpected(`, expected: ${binaryOperators.join(', ')}`)
      this.#tokens.take()
      const isSet = operator === 'in' || operator === 'notin'
      const values = isSet ? this.#parseValues() : [this.#isAtEnd() ? '' : this.#parseIdentifier()]
      const requirement = LabelRequirement.unchecked(key, operator, values)
      // For invalid values, call `LabelRequirement.of` to throw the validation error. Sort the values first, because
      // upstream's message lists them in sorted order.
      return requirement.hasValidValues() ? requirement : LabelRequirement.of(key, operator, sortedUtf8(values))
    } catch (error) {
      throw new SyntaxError(`unable to parse requirement: ${(error as Error).message}`, { cause: error })
    }
  }

  /** Whether the current requirement has ended. */
  #isAtEnd(): boolean {
    return this.#tokens.is('') || this.#tokens.is(',')
  }

  #parseIdentifier(): string {
    if (!this.#tokens.isIdentifier) throw this.#unexpected(', expected: identifier')
    return this.#tokens.take()
  }

  /**
   * Parses the values in parentheses, and removes duplicates. A gap in the list, as in `(a,,b)`, counts as the empty
   * string.
   */
  #parseValues(): string[] {
    const tokens = this.#tokens
    if (!tokens.is('(')) throw this.#unexpected(" expected: '('")
    tokens.take()
    const values = new Set<string>()
    for (let expected = "',', ')' or identifier"; ; expected = "',', or identifier") {
      const isMissing = tokens.is(',') || tokens.is(')')
      if (!isMissing && !tokens.isIdentifier) throw this.#unexpected(`, expected: ${expected}`)
      values.add(isMissing ? '' : tokens.take())
      if (!tokens.is(',') && !tokens.is(')')) throw this.#unexpected(", expected: ',' or ')'")
      if (tokens.take() === ')') return [...values]
    }
  }

  #unexpected(expected: string): SyntaxError {
    return new SyntaxError(`found '${this.#tokens.current}'${expected}`)
  }
}

const SPACES = ' \t\r\n'
const SYMBOLS = '=!(),<>'

/**
 * Lookup tables indexed by character code. `isSpace` holds 1 for white space. `endsIdentifier` holds 1 for each
 * character that ends an identifier.
 */
const isSpace: Uint8Array = marked(SPACES)
const endsIdentifier: Uint8Array = marked(`${SPACES}${SYMBOLS}\0`)

function marked(characters: string): Uint8Array {
  const marks = new Uint8Array(128)
  for (const character of characters) marks[character.charCodeAt(0)] = 1
  return marks
}

/** Splits a selector into identifiers and symbols. */
class Tokens {
  readonly #text: string
  #position = 0
  /** The current token, or `''` at the end of the input. */
  current = ''
  /** Whether the current token is an identifier. `in` and `notin` count as identifiers too. */
  isIdentifier = false

  constructor(text: string) {
    this.#text = text
    this.take()
  }

  is(token: string): boolean {
    return this.current === token
  }

  /** Returns the current token and advances to the next. */
  take(): string {
    const taken = this.current
    const text = this.#text
    let start = this.#position
    while (isSpace[text.charCodeAt(start)] === 1) start++
    let end = start
    while (end < text.length && endsIdentifier[text.charCodeAt(end)] !== 1) end++
    this.isIdentifier = end > start
    // A NUL character directly after an identifier is skipped, like a space. A NUL anywhere else counts as the end of
    // the input.
    if (this.isIdentifier) this.#position = text[end] === '\0' ? end + 1 : end
    else if (start < text.length && text[start] !== '\0') {
      const isLong = text[start + 1] === '=' && (text[start] === '=' || text[start] === '!')
      this.#position = end = start + (isLong ? 2 : 1)
    }
    this.current = text.slice(start, end)
    return taken
  }
}
