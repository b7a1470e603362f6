import { exactDifferences } from '../engine/compare.ts'
import type { Answers, Told } from './pair.ts'

/** Answers that differ in the same way: one rule, as a rule. */
export interface Rule {
  readonly name: string
  readonly examples: Answers[]
  readonly where: Set<string>
  count: number
}

interface StatusBody {
  readonly kind?: string
  readonly message?: string
}

/** Groups answers by what differs in them. */
export class Rules {
  readonly #rules = new Map<string, Rule>()
  asked = 0
  different = 0

  /**
   * @param where the field or object that the request was about
   * @param anyOrder errors and warnings stand in no order: upstream finds them in Go's maps
   */
  add(where: string, answers: Answers, anyOrder = false): void {
    this.asked++
    const name = differenceOf(answers, anyOrder)
    if (name === undefined) return
    this.different++
    let rule = this.#rules.get(name)
    if (rule === undefined) this.#rules.set(name, (rule = { name, examples: [], where: new Set(), count: 0 }))
    rule.count++
    if (!rule.where.has(where) && rule.examples.length < 3) rule.examples.push(answers)
    rule.where.add(where)
  }

  /** Those that most answers break first. */
  get all(): readonly Rule[] {
    return [...this.#rules.values()].sort((a, b) => b.count - a.count)
  }
}

/** What is left of a text when names and numbers are taken out. */
function template(text: string): string {
  return text
    .replace(/"(?:[^"\\]|\\.)*"/g, '"…"')
    .replace(/\{.*\}/g, '{…}')
    .replace(/\d+/g, 'N')
}

/** The errors of a message: `a.b[0].c: Required value` is that of `b.c`. */
function errorsOf(message: string): string[] {
  const list = / is invalid: \[?([^]*?)\]?$/.exec(message)?.[1]
  if (list === undefined) return [template(message)]
  return list.split(/, (?=(?:<nil>|[\w.]+(?:\[[^\]]*\][\w.]*)*): )/).map((error) => {
    const [, path = '', text = error] = /^([^:\s]+): ([^]*)$/.exec(error) ?? []
    const names = path.replace(/\[[^\]]*\]/g, '').split('.')
    return `${names.slice(-2).join('.')}: ${template(text)}`
  })
}

function differenceOf({ real, ours }: Answers, anyOrder: boolean): string | undefined {
  const inOrder = (texts: readonly string[]): string => (anyOrder ? texts.toSorted() : texts).join()
  if (real.status === ours.status && real.text === ours.text) {
    return inOrder(real.warnings) === inOrder(ours.warnings) ? undefined : warningsDiffer(real, ours)
  }
  const [wanted, got] = [parsed(real.text), parsed(ours.text)]
  if (wanted?.kind !== 'Status' && got?.kind !== 'Status') {
    const places = exactDifferences(wanted, got).map(({ path }) => path.replace(/\.\d+(?=\.|$)/g, '[]'))
    if (places.length === 0 && byManager(wanted) === byManager(got)) return undefined
    return places.length === 0 ? 'the order or the writing of fields' : `fields ${[...new Set(places)].join(' ')}`
  }
  const tell = (body: StatusBody | undefined): string[] =>
    body?.kind === 'Status' ? errorsOf(body.message ?? '') : ['accepted']
  const [right, wrong] = [tell(wanted), tell(got)]
  const missing = right.filter((error) => !wrong.includes(error))
  const extra = wrong.filter((error) => !right.includes(error))
  const codes = real.status === ours.status ? '' : `${real.status} → ${ours.status} `
  if (missing.length + extra.length > 0) return `${codes}missing [${missing.join(' | ')}] extra [${extra.join(' | ')}]`
  if (inOrder(right) !== inOrder(wrong)) return `${codes}order [${right.join(' | ')}] → [${wrong.join(' | ')}]`
  if (anyOrder && codes === '' && right.length > 1 && real.text.length === ours.text.length) return undefined
  return `${codes}details of [${right.join(' | ')}]`
}

/** An object whose managers stand in one order: theirs depends on the second in which they wrote. */
function byManager(object: unknown): string {
  return JSON.stringify(object, (key, value: unknown) => {
    if (key !== 'managedFields' || !Array.isArray(value)) return value
    return value.map((entry) => JSON.stringify(entry)).sort()
  })
}

function warningsDiffer(real: Told, ours: Told): string {
  const missing = real.warnings.filter((text) => !ours.warnings.includes(text))
  const extra = ours.warnings.filter((text) => !real.warnings.includes(text))
  return `warnings missing [${missing.map(template).join(' | ')}] extra [${extra.map(template).join(' | ')}]`
}

function parsed(text: string): StatusBody | undefined {
  try {
    return JSON.parse(text) as StatusBody
  } catch {
    return undefined
  }
}
