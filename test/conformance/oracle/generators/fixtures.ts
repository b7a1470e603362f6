import { answerTexts, type TextCase } from '../../engine/texts.ts'
import type { Sources } from '../sources.ts'

/** Sends the fixture's requests to the real server, and records the raw responses. */
export function texts(sources: Sources, known: readonly TextCase[]): Promise<TextCase[]> {
  return answerTexts(known, sources.base)
}

/** An object in JSON and in protobuf. */
interface Encoded {
  readonly path: string
  readonly json: unknown
  readonly protobuf: string
}

/** Encodes the fixture's objects with upstream's protobuf serializer. */
export async function encoded(sources: Sources, known: readonly Encoded[]): Promise<Encoded[]> {
  const messages = await sources.facts<string[]>('encode', { input: known.map(({ json }) => json) })
  return known.map(({ path, json }, i) => ({ path, json, protobuf: messages[i]! }))
}

/** An object and its Table row at the time `now`. */
interface Row {
  readonly group: string
  readonly version: string
  readonly resource: string
  readonly now: number
  readonly object: unknown
  readonly cells: readonly unknown[]
  readonly conditions?: readonly unknown[]
}

/** Computes the Table rows of the fixture's objects with upstream's printers. */
export async function tableRows(sources: Sources, known: readonly Row[]): Promise<Row[]> {
  const rows = await sources.facts<Pick<Row, 'cells' | 'conditions'>[]>('rows', { input: known })
  return known.map(({ group, version, resource, now, object }, i) => ({
    group,
    version,
    resource,
    now,
    object,
    ...rows[i]!,
  }))
}

/** A schema and its CEL rules. Each rule maps to its compile error, or to an empty string if it is valid. */
interface Rules {
  readonly schema: unknown
  readonly rules: Readonly<Record<string, string>>
}

/** Compiles the fixture's rules with upstream's CEL compiler. */
export async function celRules(sources: Sources, { schema, rules }: Rules): Promise<Rules> {
  const said = await sources.facts<Rules['rules']>('rules', { input: { schema, rules: Object.keys(rules) } })
  return { schema, rules: inOrderOf(rules, said) }
}

/** CEL expressions, each with the result of evaluating it on `object`. */
interface Values {
  readonly schema: unknown
  readonly object: unknown
  readonly expressions: Readonly<Record<string, { readonly text?: string; readonly error?: string }>>
}

/** Evaluates the fixture's expressions with upstream's CEL implementation. */
export async function celValues(sources: Sources, { schema, object, expressions }: Values): Promise<Values> {
  const input = { schema, object, expressions: Object.keys(expressions) }
  const made = await sources.facts<Values['expressions']>('values', { input })
  return { schema, object, expressions: inOrderOf(expressions, made) }
}

function inOrderOf<T>(known: Readonly<Record<string, T>>, made: Readonly<Record<string, T>>): Record<string, T> {
  return Object.fromEntries(Object.keys(known).map((key) => [key, made[key]!]))
}

/** A YAML string, with the JSON or the errors that upstream's parser returns for it. */
interface YAMLText {
  readonly text: string
  readonly json?: string
  readonly strict?: string
  readonly error?: string
}

/** Parses the fixture's strings with upstream's YAML parser. */
export async function yamlTexts(sources: Sources, known: readonly YAMLText[]): Promise<YAMLText[]> {
  const read = await sources.facts<Omit<YAMLText, 'text'>[]>('yaml', { input: known.map(({ text }) => text) })
  return known.map(({ text }, i) => ({ text, ...read[i]! }))
}

/** The spec of a ValidatingAdmissionPolicy, with the type checker's warnings about it. */
interface CheckedPolicy {
  readonly spec: object
  readonly warnings: readonly object[] | null
}

/** Checks the fixture's policies with upstream's type checker. */
export async function typeWarnings(sources: Sources, known: readonly CheckedPolicy[]): Promise<CheckedPolicy[]> {
  const warnings = await sources.facts<CheckedPolicy['warnings'][]>('warnings', {
    input: known.map(({ spec }) => spec),
  })
  return known.map(({ spec }, i) => ({ spec, warnings: warnings[i]! }))
}
