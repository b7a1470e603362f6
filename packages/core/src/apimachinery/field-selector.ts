import { sortedUtf8 } from './utf8-order.ts'

/** The values of an object's selectable fields, by field name. A missing field counts as `''`. */
export type FieldSet = Readonly<Record<string, string>>

/** One condition of a field selector. */
export interface FieldRequirement {
  readonly field: string
  readonly operator: '=' | '!='
  readonly value: string
}

/**
 * Selects objects whose fields meet all requirements (`apimachinery: pkg/fields: Selector`). An empty selector matches
 * everything.
 */
export class FieldSelector {
  readonly requirements: readonly FieldRequirement[]
  /**
   * Indexes of the `=` values and the `!=` values by field, for fast matching. They are built only if the selector has
   * more than `MAX_LINEAR_SCAN` requirements.
   */
  #required: ReadonlyMap<string, ReadonlySet<string>> | undefined
  #excluded: ReadonlyMap<string, ReadonlySet<string>> | undefined

  constructor(requirements: readonly FieldRequirement[]) {
    this.requirements = requirements
  }

  static readonly everything: FieldSelector = new FieldSelector([])

  /** Creates the selector `field=value`. */
  static oneTermEqual(field: string, value: string): FieldSelector {
    return new FieldSelector([{ field, operator: '=', value }])
  }

  /**
   * Parses a selector such as `a=b,c==d,e!=f`. Values may contain the escapes `\,`, `\=` and `\\`. Throws a SyntaxError
   * with upstream's message for invalid input.
   */
  static parse(text: string): FieldSelector {
    if (text === '') return FieldSelector.everything
    const requirements: FieldRequirement[] = []
    for (const term of sortedUtf8(splitTerms(text))) {
      const at = term.indexOf('=')
      if (at < 0) throw new SyntaxError(`invalid selector: '${text}'; can't understand '${term}'`)
      const operator = term.charAt(at - 1) === '!' ? '!=' : '='
      const field = term.slice(0, operator === '!=' ? at - 1 : at)
      const value = unescapeValue(term.slice(operator === '=' && term[at + 1] === '=' ? at + 2 : at + 1))
      if (field !== '' || value !== '') requirements.push({ field, operator, value })
    }
    return new FieldSelector(requirements)
  }

  /** Whether the selector matches everything. */
  get empty(): boolean {
    return this.requirements.length === 0
  }

  matches(fields: FieldSet): boolean {
    if (this.requirements.length > MAX_LINEAR_SCAN) return this.#matchesMany(fields)
    for (const { field, operator, value } of this.requirements) {
      if ((valueOf(fields, field) === value) !== (operator === '=')) return false
    }
    return true
  }

  #matchesMany(fields: FieldSet): boolean {
    this.#required ??= this.#valuesByField('=')
    this.#excluded ??= this.#valuesByField('!=')
    for (const [field, values] of this.#required) {
      if (values.size > 1 || !values.has(valueOf(fields, field))) return false
    }
    for (const [field, values] of this.#excluded) if (values.has(valueOf(fields, field))) return false
    return true
  }

  /** Finds the requirements that use `operator`, and returns their values grouped by field. */
  #valuesByField(operator: FieldRequirement['operator']): ReadonlyMap<string, ReadonlySet<string>> {
    const byField = new Map<string, Set<string>>()
    for (const requirement of this.requirements) {
      if (requirement.operator !== operator) continue
      byField.getOrInsertComputed(requirement.field, () => new Set()).add(requirement.value)
    }
    return byField
  }

  /** Returns the value that the selector requires this field to equal, or `undefined` if it requires none. */
  requiresExactMatch(field: string): string | undefined {
    return this.requirements.find((requirement) => requirement.operator === '=' && requirement.field === field)?.value
  }

  /**
   * Returns a new selector with `convert` applied to each requirement. A requirement is dropped if `convert` returns an
   * empty field and an empty value for it.
   */
  transform(convert: (field: string, value: string) => readonly [field: string, value: string]): FieldSelector {
    const requirements: FieldRequirement[] = []
    for (const requirement of this.requirements) {
      const [field, value] = convert(requirement.field, requirement.value)
      if (field !== '' || value !== '') requirements.push({ field, operator: requirement.operator, value })
    }
    return new FieldSelector(requirements)
  }

  /** Formats the selector in the syntax that {@link FieldSelector.parse} accepts. */
  toString(): string {
    return this.requirements.map(({ field, operator, value }) => field + operator + escapeValue(value)).join(',')
  }
}

/** A selector with at most this many requirements checks them one by one, which is faster than using an index. */
const MAX_LINEAR_SCAN = 16

function valueOf(fields: FieldSet, field: string): string {
  return Object.hasOwn(fields, field) ? fields[field]! : ''
}

/** Escapes backslashes, commas and equals signs in a field selector value. */
export function escapeValue(value: string): string {
  return value.replace(/[\\,=]/g, (char) => '\\' + char)
}

function unescapeValue(text: string): string {
  if (!/[\\,=]/.test(text)) return text
  let value = ''
  for (let i = 0; i < text.length; i++) {
    const char = text[i]!
    if (char === '\\') {
      const escaped = i + 1 < text.length ? String.fromCodePoint(text.codePointAt(i + 1)!) : ''
      if (escaped === '' || !'\\,='.includes(escaped)) {
        throw new SyntaxError(`invalid field selector: invalid escape sequence: \\${escaped}`)
      }
      value += escaped
      i++
    } else if (char === ',' || char === '=') {
      throw new SyntaxError(`invalid field selector: unescaped character in value: ${char.charCodeAt(0)}`)
    } else {
      value += char
    }
  }
  return value
}

/** Splits a selector at unescaped commas. The terms keep their backslashes. */
function splitTerms(text: string): string[] {
  const terms: string[] = []
  let start = 0
  for (let i = 0; i < text.length; i++) {
    if (text[i] === '\\') i++
    else if (text[i] === ',') {
      if (i > start) terms.push(text.slice(start, i))
      start = i + 1
    }
  }
  if (start < text.length) terms.push(text.slice(start))
  return terms
}
