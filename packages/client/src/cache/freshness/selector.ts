import { digest } from '../../lib/digest.ts'
import { type LabelRequirement, labelTerms, meetsRequirement, parseLabelTerm } from '../../api/values/label-selector.ts'
import { type Shard, parseShardSelector } from '../../api/values/shard-selector.ts'
import { type Attributes, fieldKey, hashAttribute } from '../../facts/attributes.ts'
import type { Selectors, Subject } from '../../facts/facts.ts'

/** Whether an object matches a selector. `undefined` means that only the server can decide. */
export type Match = boolean | undefined

type Term = (subject: Subject, attributes: Attributes | undefined, uid: string | undefined) => Match

const FIELD_TERMS = /(?:\\.|[^,\\])+/g
const FIELD_TERM = /^([\w.-]+)(!=|==?)(.*)$/s

/** Field selector keys whose values the server computes, instead of reading them from that path in the object. */
const DERIVED_FIELDS: ReadonlySet<string> = new Set([
  'name',
  'source',
  'spec.host',
  'status.podIPs',
  'status.successful',
])

/** Predicts whether a watch includes an object, from its attributes or their hashes. */
export class Selector {
  /** The selector's terms, keyed by type and text, such as `label app=web`. */
  readonly #terms: ReadonlyMap<string, Term>

  private constructor(terms: Iterable<readonly [string, Term]>) {
    this.#terms = new Map(terms)
  }

  static parse(apiVersion: string, { labelSelector = '', fieldSelector = '', shardSelector }: Selectors): Selector {
    const shard = parseShardSelector(shardSelector)
    return new Selector([
      ...labelTerms(labelSelector).map((text) => [`label ${text}`, labelTerm(text)] as const),
      ...fieldTerms(fieldSelector).map((text) => [`field ${text}`, fieldTerm(text, apiVersion)] as const),
      ...(shard ? [[`shard ${shardSelector}`, shardTerm(shard)] as const] : []),
    ])
  }

  get isEmpty(): boolean {
    return this.#terms.size === 0
  }

  /** Returns this selector without the terms that `other` also has. */
  without(other: Selector): Selector {
    return new Selector([...this.#terms].filter(([text]) => !other.#terms.has(text)))
  }

  matches(subject: Subject, attributes?: Attributes, uid?: string): Match {
    let result: Match = true
    for (const term of this.#terms.values()) {
      const match = term(subject, attributes, uid)
      if (match === false) return false
      result &&= match
    }
    return result
  }
}

/** Returns the field paths whose values {@link Selector.matches} needs to evaluate the field selector. */
export function selectedFields({ fieldSelector = '' }: Selectors): string[] {
  const paths = fieldTerms(fieldSelector).flatMap((text) => FIELD_TERM.exec(text)?.[1] ?? [])
  return paths.filter((path) => !path.startsWith('metadata.') && !DERIVED_FIELDS.has(path))
}

function fieldTerms(selector: string): readonly string[] {
  return selector.match(FIELD_TERMS) ?? []
}

function labelTerm(text: string): Term {
  let plain: LabelRequirement
  try {
    plain = parseLabelTerm(text)
  } catch {
    // Treat an invalid term as undecidable. The server reports the error when the informer connects.
    return () => undefined
  }
  const hashed = { ...plain, key: hashAttribute(plain.key), values: plain.values.map(hashAttribute) }
  const comparesNumbers = plain.operator === '<' || plain.operator === '>'
  return ({ isHashed }, attributes) => {
    if (!attributes || (isHashed && comparesNumbers)) return undefined
    return meetsRequirement(attributes, isHashed ? hashed : plain)
  }
}

function fieldTerm(text: string, apiVersion: string): Term {
  const [, path = '', operator, escaped = ''] = FIELD_TERM.exec(text) ?? []
  const expected = escaped.replace(/\\(.)/g, '$1')
  const isEqualWanted = operator !== '!='
  if (path === 'metadata.name' || path === 'metadata.namespace') {
    const member = path === 'metadata.name' ? 'name' : 'namespace'
    const hash = digest(expected)
    return (subject) => (subject[member] === (subject.isHashed ? hash : expected)) === isEqualWanted
  }
  const plain = [fieldKey(apiVersion, path), expected, '']
  const hashed = plain.map(hashAttribute)
  return ({ isHashed }, attributes) => {
    const [key, value, omitted] = isHashed ? hashed : plain
    const actual = attributes?.[key!]
    // An omitted field may or may not match "false" or "0". The server treats it as false or 0 in a built-in kind, but
    // as an empty string in a custom resource.
    if (actual === undefined || (actual === omitted && (expected === 'false' || expected === '0'))) return undefined
    return (actual === value) === isEqualWanted
  }
}

function shardTerm(shard: Shard): Term {
  return ({ namespace, isHashed }, _, uid) => {
    const value = shard.field === 'uid' ? uid : namespace
    // The shard is unknown for an object from a session token, which has only hashes of the uid and namespace.
    return isHashed || value === undefined ? undefined : shard.includes(value)
  }
}
