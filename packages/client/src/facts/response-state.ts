// Converts responses into the `State` values that the version tracker stores in its facts.
import type { KubeObject, Status } from '../protocol/kube-types.ts'
import type { RequestInfo } from '../protocol/request-path.ts'
import { isComparable, newerOf } from '../protocol/resource-version.ts'
import { type Attributes, attributesOf } from './attributes.ts'
import {
  CHANGED,
  type ChangedState,
  type ListingState,
  type ObjectState,
  type Selectors,
  type State,
  keyOf,
  selectorIdOf,
} from './facts.ts'
import { metadataOf } from './observe-stream.ts'

/** Responses of these kinds carry an object's version, but not its labels. */
const KINDS_WITHOUT_LABELS: readonly unknown[] = ['Scale', 'Table', 'Status']

export function stateOfObject(body: unknown, resource: string): ObjectState | ChangedState {
  if (!isComparable(metadataOf(body)?.resourceVersion)) return CHANGED
  const object = body as KubeObject
  return objectState(object, KINDS_WITHOUT_LABELS.includes(object.kind) ? undefined : attributesOf(object, resource))
}

export function objectState({ metadata }: KubeObject, attributes: Attributes | undefined): ObjectState {
  return { kind: 'object', version: metadata?.resourceVersion ?? '', uid: metadata?.uid, attributes }
}

/** The state of a collection whose items were not seen. */
export function stateAtVersion(version: unknown): ChangedState {
  return isComparable(version) ? { kind: 'changed', version } : CHANGED
}

/** @param describe returns an item's attributes, if they are known */
export function stateOfListing<T extends KubeObject>(
  version: string,
  selectors: Selectors,
  objects: readonly T[],
  describe: (object: T) => Attributes | undefined,
): ListingState {
  const items = new Map<string, ObjectState>()
  let newest: string | undefined
  for (const object of objects) {
    const { namespace = '', name = '', resourceVersion } = object.metadata ?? {}
    items.set(keyOf({ namespace, name }), objectState(object, describe(object)))
    newest = newerOf(newest, resourceVersion)
  }
  return { kind: 'listing', version, selectors, selectorId: selectorIdOf(selectors), items, count: items.size, newest }
}

/** The state of an object that did not match the selectors at `version`. */
export function stateOfAbsence(version: string, selectors: Selectors): ListingState {
  return stateOfListing(version, selectors, [], () => undefined)
}

/** Returns the object's name if a list selects one name in one namespace, and otherwise an empty string. */
export function listedName(namespace: string | undefined, fieldSelector: string | null | undefined): string {
  return (namespace && /^metadata\.name==?([^,\\]+)(,|$)/.exec(fieldSelector ?? '')?.[1]) || ''
}

/** Returns `gone` only if the 404 names the object. Any other 404 may be about a missing route or namespace. */
export function stateOfNotFound({ name, resource }: Pick<RequestInfo, 'name' | 'resource'>, body: unknown): State {
  const { details } = Object(body) as Status
  return name && details?.name === name && details.kind === resource ? { kind: 'gone' } : CHANGED
}
