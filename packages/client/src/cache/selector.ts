import type { Selection } from '../api/resource-client.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { type LabelMatcher, type Labels, parseLabelSelector } from '../protocol/label-selector.ts'
import type { ObjectRef } from './store.ts'

/** `undefined` means that only the server can decide. */
type Match = boolean | undefined

const FIELD_TERMS = /(?:\\.|[^,\\])+/g
const FIELD_TERM = /^([\w.-]+)(!=|==?)(.*)$/s

/** Selectable fields that the server derives from other paths of the object. */
const DERIVED_FIELDS: ReadonlySet<string> = new Set([
  'name',
  'source',
  'spec.host',
  'status.podIPs',
  'status.successful',
])

/** Predicts whether an informer's watch includes an object. */
export class Selector {
  readonly isEmpty: boolean
  readonly #apiVersion: string
  readonly #hasLabelSelector: boolean
  readonly #labelMatcher: LabelMatcher | undefined
  readonly #fieldTerms: readonly string[]

  constructor(apiVersion: string, { labelSelector = '', fieldSelector = '' }: Selection) {
    this.isEmpty = !labelSelector && !fieldSelector
    this.#apiVersion = apiVersion
    this.#hasLabelSelector = Boolean(labelSelector)
    this.#fieldTerms = fieldSelector.match(FIELD_TERMS) ?? []
    try {
      this.#labelMatcher = parseLabelSelector(labelSelector)
    } catch {
      // The server reports an invalid selector when the informer connects.
    }
  }

  /** @param object the response, which need not be the whole object */
  matches(ref: ObjectRef, labels?: Labels, object?: unknown): Match {
    const results = this.#fieldTerms.map((term) => this.#matchesField(term, ref, labels && object))
    if (this.#hasLabelSelector) results.push(labels && this.#labelMatcher?.(labels))
    if (results.includes(false)) return false
    return results.includes(undefined) ? undefined : true
  }

  #matchesField(term: string, ref: ObjectRef, object: unknown): Match {
    const [, path, operator, escaped = ''] = FIELD_TERM.exec(term) ?? []
    const expected = escaped.replace(/\\(.)/g, '$1')
    const actual = path && this.#fieldValue(path, ref, object)
    // An omitted boolean or number is "false" or "0" in a built-in kind, and empty in a custom resource.
    if (actual === undefined || (actual === '' && (expected === 'false' || expected === '0'))) return undefined
    return (actual === expected) !== (operator === '!=')
  }

  #fieldValue(path: string, ref: ObjectRef, object: unknown): string | undefined {
    if (path === 'metadata.name') return ref.name
    if (path === 'metadata.namespace') return ref.namespace
    if ((object as KubeObject | undefined)?.apiVersion !== this.#apiVersion || DERIVED_FIELDS.has(path))
      return undefined
    const value =
      path.split('.').reduce((parent, key) => (Object(parent) as Record<string, unknown>)[key], object) ?? ''
    return typeof value === 'object' ? undefined : String(value)
  }
}
