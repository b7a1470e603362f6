import { exactDifferences } from '../engine/compare.ts'
import type { Answers, ServerReply } from './pair.ts'

/** A group of responses that differ in the same way, usually because the mock gets one rule wrong. */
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

/** Groups pairs of responses by how the mock differs from the real server. */
export class Rules {
  readonly #rules = new Map<string, Rule>()
  asked = 0
  different = 0

  /**
   * Records the difference between two responses, if there is one.
   *
   * @param where the field or object that the request tested
   * @param anyOrder ignores the order of errors and warnings, for those that upstream collects from Go maps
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

  /** All groups of differences, most frequent first. */
  get all(): readonly Rule[] {
    return [...this.#rules.values()].sort((a, b) => b.count - a.count)
  }
}

/** Replaces quoted strings, objects and numbers with placeholders, so that similar messages become equal. */
function template(text: string): string {
  return text
    .replace(/"(?:[^"\\]|\\.)*"/g, '"…"')
    .replace(/\{.*\}/g, '{…}')
    .replace(/\d+/g, 'N')
}

/** Splits a message into its field errors, and shortens each path to its last two names: `a.b[0].c` becomes `b.c`. */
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

/** Serializes an object with `managedFields` sorted, because the server's order depends on the timing of the writes. */
function byManager(object: unknown): string {
  return JSON.stringify(object, (key, value: unknown) => {
    if (key !== 'managedFields' || !Array.isArray(value)) return value
    return value.map((entry) => JSON.stringify(entry)).sort()
  })
}

function warningsDiffer(real: ServerReply, ours: ServerReply): string {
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
