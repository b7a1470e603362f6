/*
 * The facts of one resource in a token. Facts are separated by `,` and their fields by `.`:
 *
 *   o.ID.NAMESPACE.NAME.VERSION.ATTRIBUTES              an object; `_` and pairs of hashes, if they are known
 *   g.ID.NAMESPACE.NAME.PRECEDES.UID.LAST_VERSION       a deletion or a 404
 *   c.ID.NAMESPACE.NAME.PRECEDES.VERSION.FINGERPRINTS   a change
 *   l.ID.NAMESPACE.NAME.VERSION.SELECTORS.NEWEST.COUNT  a listing
 *
 * Names, uids, labels and selectors appear only as hashes. A reader ignores additional fields, so a field that is added
 * later may only make a fact more precise.
 *
 * A token has at most 1,024 characters, so resources take turns to add one fact each. Older facts are folded into
 * summaries by namespace. If that is too long, the token drops the facts, then the times of writes, and finally marks
 * everything as changed.
 *
 * Each fact has a random id, and a process remembers when it first saw each id. The same fact therefore never costs a
 * second request.
 */
import { digest } from '../../lib/digest.ts'
import { isComparable } from '../../protocol/resource-version.ts'
import { ATTRIBUTE_HASH_LENGTH, type Attributes, hashAttribute } from '../../facts/attributes.ts'
import {
  type ChangedState,
  FINGERPRINT_LENGTH,
  type Fact,
  type State,
  createFact,
  fingerprintOf,
  foldFacts,
  foldGroup,
  idOf,
  mergeFacts,
  versionOf,
} from '../../facts/facts.ts'

const PAIR = new RegExp(`(.{${ATTRIBUTE_HASH_LENGTH}})(.{${ATTRIBUTE_HASH_LENGTH}})`, 'g')
/** The maximum number of attributes per object in a shortened token. 32 attributes fill almost half of a token. */
const MAX_ATTRIBUTES = 32
const FINGERPRINT = new RegExp(`.{${FINGERPRINT_LENGTH}}`, 'g')
/** The maximum number of fingerprints per resource. 64 fingerprints are as long as the facts of two objects. */
const MAX_FINGERPRINTS = 64

/**
 * Hashes and merges facts, and sorts them from least to most important. If a token is too long, the least important
 * facts are summarized first.
 */
export function factsForToken(facts: readonly Fact[]): Fact[] {
  const rank = (fact: Fact): number => (versionOf(fact) && fact.state.kind !== 'listing' ? 0 : 1)
  return mergeFacts(facts.map(hashFact)).sort((a, b) => rank(a) - rank(b) || a.sequence - b.sequence)
}

/** Drops an object's attributes if there are too many for a token. Only views with a selector need them. */
export function withFewAttributes(fact: Fact): Fact {
  const { state } = fact
  if (state.kind !== 'object' || Object.keys(state.attributes ?? {}).length <= MAX_ATTRIBUTES) return fact
  return { ...fact, state: { ...state, attributes: undefined } }
}

/**
 * Encodes the last `kept` facts in full, and folds the older ones into summaries. If `kept` is above 1, the summaries
 * are per namespace and include fingerprints.
 */
export function encodeFacts(facts: readonly Fact[], kept: number): string {
  const cut = Math.max(0, facts.length - kept)
  const older = facts.slice(0, cut)
  const encoded = [...(kept > 1 ? foldByNamespace(older, kept) : foldFacts(older)), ...facts.slice(cut)]
  return encoded.map((fact) => fieldsOf(fact).join('.').replace(/\.+$/, '')).join()
}

/**
 * Summarizes facts by namespace. The `count` most recent namespaces get their own summaries, and the rest share one.
 *
 * Each summary lists fingerprints of the changed objects, so that a view's reads of other objects can ignore it.
 * Without fingerprints, those reads would need a request, because an idle watch never reaches the summary's version.
 */
function foldByNamespace(facts: readonly Fact[], count: number): Fact[] {
  const separate = [...new Set(facts.map(({ namespace }) => namespace).toReversed())].filter(Boolean).slice(0, count)
  const groups = [
    facts.filter(({ namespace }) => !separate.includes(namespace)),
    ...separate.toReversed().map((namespace) => facts.filter((fact) => fact.namespace === namespace)),
  ]
  let room = MAX_FINGERPRINTS
  const withFingerprints = (group: readonly Fact[]): Fact => {
    const fold = foldGroup(group)
    const fingerprints = [...new Set(group.flatMap((fact) => fingerprintsIn(fact, fold)))]
    if (fold.name || fingerprints.includes('') || fingerprints.length > room) return fold
    room -= fingerprints.length
    return { ...fold, state: { ...(fold.state as ChangedState), fingerprints } }
  }
  return groups.flatMap((group) => foldFacts(group, withFingerprints))
}

function fingerprintsIn(fact: Fact, fold: Fact): readonly string[] {
  const own = fact.namespace === fold.namespace ? (fact.state as ChangedState).fingerprints : undefined
  return own ?? [fingerprintOf(fact, fold)]
}

/** Returns `undefined` if any fact is malformed or of an unknown kind. */
export function decodeFacts(text: string): Fact[] | undefined {
  const facts = (text ? text.split(',') : []).map(decodeFact)
  return facts.every((fact) => fact !== undefined) ? facts : undefined
}

function hashFact(fact: Fact): Fact {
  const id = idOf(fact)
  if (fact.isHashed) return fact
  const subject = { namespace: digest(fact.namespace), name: digest(fact.name), isHashed: true }
  return { ...fact, ...subject, id, state: hashState(fact.state, fact.name) }
}

function hashState(state: State, name: string): State {
  switch (state.kind) {
    case 'object':
      return {
        kind: 'object',
        version: state.version,
        attributes: state.attributes && hashAttributes(state.attributes),
      }
    case 'gone':
      return { kind: 'gone', uid: digest(state.uid ?? ''), lastVersion: state.lastVersion }
    case 'listing': {
      const { version, selectorId, newest, count, page, items = [] } = state
      const [item] = items.values()
      if (name && item) return hashState(item, name)
      return page ? { kind: 'changed', version } : { kind: 'listing', version, selectorId, newest, count }
    }
    case 'changed':
      return state
  }
}

function hashAttributes(attributes: Attributes): Attributes {
  return Object.fromEntries(Object.entries(attributes).map((pair) => pair.map((text) => hashAttribute(String(text)))))
}

function fieldsOf({ state, id, namespace, name, precedes }: Fact): unknown[] {
  const subject = [state.kind[0], id, namespace, name]
  switch (state.kind) {
    case 'object':
      return [...subject, state.version, state.attributes && `_${Object.entries(state.attributes).flat().join('')}`]
    case 'gone':
      return [...subject, precedes, state.uid, state.lastVersion]
    case 'changed':
      return [...subject, precedes, state.version, state.fingerprints?.join('')]
    case 'listing':
      return [...subject, state.version, state.selectorId, state.newest, state.count]
  }
}

function decodeFact(text: string): Fact | undefined {
  const [kind, id, namespace, name, first, ...rest] = text.split('.')
  const state = decodeState(kind, Boolean(name), versionIn(first), rest)
  if (!state) return undefined
  const fact = createFact({ namespace, name, isHashed: true }, state, { isWrite: true })
  return { ...fact, id: id || undefined, precedes: state.version ? undefined : versionIn(first) }
}

function decodeState(
  kind: string | undefined,
  isNamed: boolean,
  version: string | undefined,
  [first = '', second, third]: readonly string[],
): State | undefined {
  if (kind === 'c')
    return { kind: 'changed', version: versionIn(first), fingerprints: second?.match(FINGERPRINT) ?? undefined }
  if (kind === 'g' && isNamed) return { kind: 'gone', uid: first || undefined, lastVersion: versionIn(second) }
  if (kind === 'o' && isNamed && version) {
    const pairs = [...first.slice(1).matchAll(PAIR)].map(([, key, value]) => [key!, value!] as const)
    return { kind: 'object', version, attributes: first ? Object.fromEntries(pairs) : undefined }
  }
  if (kind !== 'l' || !version) return undefined
  const count = third && /^\d+$/.test(third) ? Number(third) : undefined
  return { kind: 'listing', version, selectorId: first, newest: versionIn(second), count }
}

function versionIn(field: string | undefined): string | undefined {
  return isComparable(field) ? field : undefined
}
