import type { KubeObject } from '../../protocol/kube-types.ts'
import { type Subject, keyOf } from '../../facts/facts.ts'

export function subjectOf({ metadata }: KubeObject): Subject {
  return { namespace: metadata?.namespace ?? '', name: metadata?.name ?? '' }
}

/** `namespace/name`, or `/name` if the object is cluster-scoped. Controllers use the same keys. */
export function storeKey(object: KubeObject): string {
  return keyOf(subjectOf(object))
}

/** Sorts objects as the server lists them: by their key in etcd. */
export function inServerOrder<T extends KubeObject>(objects: readonly T[]): T[] {
  const byKey = new Map(objects.map((object) => [storeKey(object), object]))
  return [...byKey.keys()].sort().map((key) => byKey.get(key)!)
}
