// Every reason for which a prune or `deleteManifests` keeps an object.
import type { KubeObject } from '../../protocol/kube-types.ts'
import { type ApplySet, PART_OF, scopeOfObjects } from './apply-set.ts'
import { definedKind, identityOf, isCrd, isNamespace, isNeverPruned } from './identity.ts'
import type { NeededObjects } from './needed-objects.ts'
import { isRunningHook } from './running-hooks.ts'
import { keepMarkerOf } from './tool-annotations.ts'

/** What a prune has found out about the members of its set. */
export interface Survey {
  readonly set: ApplySet
  readonly needed: NeededObjects
  /** The reason to keep each member that is in use, by uid. */
  readonly used: ReadonlyMap<string | undefined, string>
  readonly isElsewhere: (object: KubeObject) => boolean
  /** The namespace of the set's parent. */
  readonly namespace: string
}

export const SEPARATE_SETS =
  "Otherwise apply each environment's last manifests with its own set first, because a new set or namespace does not prune the old set's members"

/** The reasons to keep a member that the input omits, in order of precedence. Each returns the text of its warning. */
const KEEP = {
  // A Namespace, a CRD, a claim or a volume holds what no manifest restores.
  holdsData: (object) =>
    isNeverPruned(object) &&
    `deleting a ${object.kind} can destroy data. If nothing needs it, delete it with deleteManifests(). To keep it without this warning, remove its label ${PART_OF}`,
  // An annotation of Helm, Flux or Argo CD protects it.
  marked: (object) =>
    keepMarkerOf(object) &&
    `it has ${keepMarkerOf(object)}; remove that to let it be pruned. Outside the set, it would be deleted with its owner, unless that is protected too`,
  // Helm also lets a hook finish.
  runningHook: (object) =>
    isRunningHook(object) && 'it is a hook that is still running. The first call after it has finished prunes it',
  // A running hook uses it, or an applied workload does, unlike its manifest.
  stillUsed: ({ metadata }, { used }) => used.get(metadata!.uid),
  // Its deletion would cascade to an applied or kept object, or to the parent.
  needed: ({ metadata }, { needed }: Pick<Survey, 'needed'>) => needed.reasons.get(metadata!.uid),
  // An owner other than the parent decides how long it lives.
  foreignOwner(object, { set }: Pick<Survey, 'set'>) {
    const owner = set.foreignOwnerOf(object)
    return owner && `it belongs to ${owner.kind} ${owner.name}`
  },
  // Operators and backup tools copy labels.
  copy: (object, { set }) =>
    !set.isLabeledByApply(object) &&
    `no apply set its label ${PART_OF}, so it may be a copy. Delete it yourself, or remove that label`,
  // Several environments can share a set in the default namespace by accident.
  otherEnvironment: (object, { isElsewhere, namespace }) =>
    isElsewhere(object) &&
    `the set has members in a namespace that the input does not use, so it may belong to another environment. If no other environment uses the set, pass namespace: '${namespace}' to prune them all. ${SEPARATE_SETS}`,
} satisfies Record<string, (object: KubeObject, survey: Survey) => string | false | undefined>

export function reasonToKeep(object: KubeObject, survey: Survey): string | undefined {
  const texts = Object.values(KEEP).map((reason) => reason(object, survey))
  return texts.find(Boolean) || undefined
}

/** Whether no call would prune an object, so that two sets can share it. */
export const isAlwaysKept = (object: KubeObject, set: ApplySet): boolean =>
  !!(KEEP.holdsData(object) || KEEP.marked(object) || KEEP.foreignOwner(object, { set }))

/** Returns the test by which `deleteManifests` keeps the marked objects, and those whose deletion would destroy one. */
export function keptInUninstall(marked: readonly KubeObject[], needed: NeededObjects): (object: KubeObject) => boolean {
  const { kinds, namespaces } = scopeOfObjects(marked)
  // Compare identities, because the input may list a protected object a second time without the annotation.
  const identities = new Set(marked.map(identityOf))
  return (object) =>
    identities.has(identityOf(object)) ||
    !!KEEP.needed(object, { needed }) ||
    (isNamespace(object) && namespaces.includes(object.metadata!.name!)) ||
    (isCrd(object) && [...kinds, ...needed.ownerKinds].includes(definedKind(object)))
}
