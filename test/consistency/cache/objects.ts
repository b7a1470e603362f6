import type { KubeObject, Selection, ViewOptions } from '@freshread/client'
import type { Scope } from './meter.ts'

/** The namespaces that exist from the start. */
export const NAMESPACES: readonly string[] = ['default', 'kube-public']
/** Namespaces that a history may create. */
export const TENANTS: readonly string[] = Array.from({ length: 10 }, (_, index) => `tenant-${index}`)
export const ALL_NAMESPACES: readonly string[] = [...NAMESPACES, ...TENANTS]
/** There are few object names, so that each is often deleted and recreated. */
export const NAMES: readonly string[] = ['a', 'b']

/** An object or, if `namespace` is empty, a Namespace. */
export interface Target {
  readonly namespace: string
  readonly name: string
}

/** More objects than a token can describe. */
export const BATCH: readonly Target[] = Array.from({ length: 20 }, (_, index) => ({
  namespace: NAMESPACES[index % NAMESPACES.length]!,
  name: `batch-${index}`,
}))

const OBJECT_KEYS = [
  ...ALL_NAMESPACES.flatMap((namespace) => NAMES.map((name) => ({ namespace, name }))),
  ...BATCH,
].map(keyOf)

export interface Subject extends KubeObject {
  spec?: object
  data?: object
  status?: { phase?: string }
}

/**
 * The subset of a collection that a view or list selects. `matches` implements the selectors independently of the
 * client.
 */
export interface Subset {
  /** `''` means all namespaces, or the namespaces that `viewOptions` selects. */
  readonly namespace: string
  readonly options: Selection & { readonly metadataOnly?: boolean }
  /** Options that apply only to a cache view, not to a live list or an informer. */
  readonly viewOptions?: Pick<ViewOptions<Subject>, 'namespaces' | 'namespaceSelector' | 'transform'>
  /** The Namespaces that `namespaceSelector` matches. */
  readonly members?: Subset
  matches(object: Subject): boolean
}

const isWeb = ({ metadata }: Subject): boolean => metadata?.labels?.['app'] === 'web'

export const EVERYTHING: Subset = { namespace: '', options: {}, matches: () => true }

/** Narrows `subset` to the objects whose `app` label has this value. */
export function withApp(subset: Subset, app: string): Subset {
  const labelSelector = [subset.options.labelSelector, `app=${app}`].filter(Boolean).join()
  return {
    ...subset,
    options: { ...subset.options, labelSelector },
    matches: (object) => subset.matches(object) && object.metadata?.labels?.['app'] === app,
  }
}

function inNamespacesWithApp(subset: Subset, app: string): Subset {
  return {
    ...subset,
    viewOptions: { ...subset.viewOptions, namespaceSelector: `app=${app}` },
    members: withApp(EVERYTHING, app),
  }
}

const WITH_TRANSFORM: Subset = {
  ...EVERYTHING,
  viewOptions: { transform: ({ metadata }) => void delete metadata?.labels?.['app'] },
}

export type SubsetOf = (resource: string) => Subset

/** Views with one watch. */
export const SELECTIONS: readonly SubsetOf[] = [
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

/** Views with a watch in each of their namespaces. Objects and Namespaces move between `app=web` and `app=db`. */
export const MULTI_NAMESPACE_SELECTIONS: readonly SubsetOf[] = [
  () => ({ ...EVERYTHING, viewOptions: { namespaces: ALL_NAMESPACES } }),
  () => withApp({ ...EVERYTHING, viewOptions: { namespaces: ALL_NAMESPACES.slice(0, 5) } }, 'web'),
  () => withApp({ ...EVERYTHING, viewOptions: { ...WITH_TRANSFORM.viewOptions, namespaces: NAMESPACES } }, 'db'),
  () => inNamespacesWithApp(EVERYTHING, 'web'),
  () => inNamespacesWithApp(WITH_TRANSFORM, 'db'),
  () => inNamespacesWithApp(withApp(EVERYTHING, 'db'), 'web'),
]

export function keyOf({ namespace = '', name }: Partial<Target> = {}): string {
  return `${namespace}/${name}`
}

export function namespaceOf(key: string): string {
  return key.slice(0, key.indexOf('/'))
}

/** The key of the Namespace that an object is in. */
export function namespaceKeyOf(key: string): string {
  return keyOf({ name: namespaceOf(key) })
}

export function isNamespaceKey(key: string): boolean {
  return key.startsWith('/')
}

/** The namespaces that a selection can cover. */
export function namespacesOf({ namespace, viewOptions }: Pick<Subset, 'namespace' | 'viewOptions'>): readonly string[] {
  return namespace ? [namespace] : (viewOptions?.namespaces ?? ALL_NAMESPACES)
}

export function keysIn(subset: Pick<Subset, 'namespace' | 'viewOptions'>): string[] {
  const namespaces = namespacesOf(subset)
  return OBJECT_KEYS.filter((key) => namespaces.includes(namespaceOf(key)))
}

export function hasSelector({ options }: Subset): boolean {
  return Boolean(options.labelSelector || options.fieldSelector)
}

/** Whether the view has a separate watch for each of several namespaces. */
export function isMultiNamespace({ viewOptions, members }: Subset): boolean {
  return Boolean(viewOptions?.namespaces ?? members)
}

export function isInScope({ resource, namespace, name }: Scope, key: string): boolean {
  if (isNamespaceKey(key) !== (resource === 'namespaces')) return false
  return (!namespace || namespaceOf(key) === namespace) && (!name || key.endsWith(`/${name}`))
}

/**
 * Whether a request may return any object that the read asks for. A request with the view's own field selector always
 * counts: a view that selects one name sends that selector, whichever object is being read.
 */
export function covers(scope: Scope, read: { readonly subset: Subset; readonly keys: readonly string[] }): boolean {
  return read.keys.some((key) => isInScope(scope, key)) || scope.fieldSelector === read.subset.options.fieldSelector
}

export function describeSubset({ namespace, options, viewOptions = {} }: Subset): string {
  const { namespaces, namespaceSelector, transform } = viewOptions
  const several = namespaces
    ? `${namespaces.length} namespaces`
    : namespaceSelector && `namespaces(${namespaceSelector})`
  const words = [namespace || several || 'all', options.labelSelector, options.fieldSelector, transform && 'transform']
  return `[${words.filter(Boolean).join(' ')}]`
}
