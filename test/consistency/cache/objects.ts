import type { KubeObject, Selection } from '@freshread/client'
import type { Scope } from './meter.ts'

export const NAMESPACES: readonly string[] = ['default', 'kube-public']
/** Few names, so that they are often deleted and created again. */
export const NAMES: readonly string[] = ['a', 'b']

export interface Target {
  readonly namespace: string
  readonly name: string
}

export interface Subject extends KubeObject {
  spec?: object
  status?: { phase?: string }
}

/** A part of a collection, with its own implementation of the selectors. */
export interface Part {
  /** `''` for all. */
  readonly namespace: string
  readonly options: Selection & { readonly metadataOnly?: boolean }
  matches(object: Subject): boolean
}

const isWeb = ({ metadata }: Subject): boolean => metadata?.labels?.['app'] === 'web'

export const EVERYTHING: Part = { namespace: '', options: {}, matches: () => true }

export const SELECTIONS: readonly ((resource: string) => Part)[] = [
  () => EVERYTHING,
  () => ({ ...EVERYTHING, namespace: 'default' }),
  () => ({ namespace: 'default', options: { labelSelector: 'app=web' }, matches: isWeb }),
  () => ({
    namespace: '',
    options: { labelSelector: 'app notin (web)', metadataOnly: true },
    matches: (object) => !isWeb(object),
  }),
  (resource) => ({
    namespace: '',
    options: { fieldSelector: resource === 'pods' ? 'status.phase!=Running' : 'metadata.name=a' },
    matches: ({ metadata, status }) => (resource === 'pods' ? status?.phase !== 'Running' : metadata?.name === 'a'),
  }),
]

export function keyOf({ namespace, name }: Partial<Target> = {}): string {
  return `${namespace}/${name}`
}

export function keysIn({ namespace }: Pick<Part, 'namespace'>): string[] {
  return (namespace ? [namespace] : NAMESPACES).flatMap((each) => NAMES.map((name) => `${each}/${name}`))
}

export function hasSelector({ options }: Part): boolean {
  return Boolean(options.labelSelector || options.fieldSelector)
}

/** Whether a request asks for any object of a read. A view of one name has to list that name, whichever object is read. */
export function covers(scope: Scope, read: { readonly part: Part; readonly keys: readonly string[] }): boolean {
  const keys = keysIn(scope).filter((key) => !scope.name || key.endsWith(`/${scope.name}`))
  return keys.some((key) => read.keys.includes(key)) || scope.fieldSelector === read.part.options.fieldSelector
}

export function describePart({ namespace, options }: Part): string {
  return `[${[namespace || 'all', options.labelSelector, options.fieldSelector].filter(Boolean).join(' ')}]`
}
