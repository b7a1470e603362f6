import { describeValue } from '../../lib/validate.ts'

export type Labels = Readonly<Record<string, string>>
export type LabelMatcher = (labels: Labels | undefined) => boolean

/** One term of a selector. `operator` is empty if the key only has to exist. */
export interface LabelRequirement {
  readonly key: string
  readonly operator: string
  readonly values: readonly string[]
}

export const LABEL_VALUE: RegExp = /^([a-z\d]([\w.-]{0,61}[a-z\d])?)?$/i
export const LABEL_KEY: RegExp = /^([a-z\d.-]{1,253}\/)?[a-z\d]([\w.-]{0,61}[a-z\d])?$/i

const TERM_FORMS = [
  /^(?<operator>!?)\s*(?<key>[\w./-]+)$/,
  /^(?<key>[\w./-]+)\s*(?<operator>==?|!=)\s*(?<values>[\w.-]*)$/,
  /^(?<key>[\w./-]+)\s*(?<operator>[<>])\s*(?<values>\d+)$/,
  /^(?<key>[\w./-]+)\s+(?<operator>in|notin)\s*\((?<values>[^()]*)\)$/,
]

/**
 * Compiles a label selector with the syntax and meaning that the API server gives it.
 *
 * @throws TypeError for an invalid selector
 */
export function parseLabelSelector(selector: string): LabelMatcher {
  const requirements = labelRequirements(selector)
  return (labels) => requirements.every((requirement) => meetsRequirement(labels, requirement))
}

/** @throws TypeError for an invalid selector */
export function labelRequirements(selector: string): LabelRequirement[] {
  return labelTerms(selector).map((term) => parseLabelTerm(term, selector))
}

export function labelTerms(selector: string): string[] {
  if (!selector.trim()) return []
  const terms: string[] = []
  let start = 0
  let isInParentheses = false
  for (const { 0: symbol, index } of selector.matchAll(/[(),]/g)) {
    if (symbol !== ',') isInParentheses = symbol === '('
    else if (!isInParentheses) {
      terms.push(selector.slice(start, index).trim())
      start = index + 1
    }
  }
  return [...terms, selector.slice(start).trim()]
}

/** @throws TypeError for an invalid term */
export function parseLabelTerm(term: string, selector: string = term): LabelRequirement {
  const parts = TERM_FORMS.map((form) => form.exec(term)?.groups).find(Boolean)
  const { key = '', operator = '', values: list = '' } = parts ?? {}
  const values = list.split(',').map((value) => value.trim())
  if (!LABEL_KEY.test(key) || !values.every((value) => LABEL_VALUE.test(value))) {
    throw new TypeError(
      `Invalid label selector ${describeValue(selector)}: expected a term such as "app=web" or "tier in (a,b)", got ${describeValue(term)}`,
    )
  }
  return { key, operator, values }
}

export function labelValue(labels: Labels | undefined, key: string): string | undefined {
  return labels && Object.hasOwn(labels, key) ? labels[key] : undefined
}

export function meetsRequirement(labels: Labels | undefined, { key, operator, values }: LabelRequirement): boolean {
  const value = labelValue(labels, key)
  if (value === undefined) return operator === '!' || operator === '!=' || operator === 'notin'
  switch (operator) {
    case '':
      return true
    case '!':
      return false
    case '!=':
    case 'notin':
      return !values.includes(value)
    case '<':
      return isInt64(value) && BigInt(value) < BigInt(values[0]!)
    case '>':
      return isInt64(value) && BigInt(value) > BigInt(values[0]!)
    default:
      return values.includes(value)
  }
}

function isInt64(value: string): boolean {
  return /^\d+$/.test(value) && BigInt(value) < 2n ** 63n
}
