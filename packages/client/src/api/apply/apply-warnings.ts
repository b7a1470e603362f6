// Warnings that a manifest will not have its intended effect. Both `apply` and `diffManifests` log them.
import { overlaps } from '../../lib/field-set.ts'
import { quoted } from '../../lib/log-text.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { areKeysSecret, hasSplitPrivateKey } from '../../protocol/redaction.ts'
import { PART_OF } from './apply-set.ts'
import { describeObject, groupKindOf, secretKeysOf } from './identity.ts'
import { type ManagedFields, applyEntry, fieldsAt, fieldsOf, managedFieldsOf, someLeaf } from './managed-fields.ts'
import { type ManifestContext, warn } from './manifest-context.ts'
import type { Manifest } from './manifests.ts'
import { listedValues } from './tool-annotations.ts'
import { type FieldOptions, entriesToTake, kubectlEntries } from './take-over.ts'
import { UNTRACKED } from './untracked-fields.ts'

/**
 * Matches the field managers of deployment tools. If such a tool owns fields that the manifest omits, the client warns,
 * even if the tool owns none of the manifest's fields.
 */
const DEPLOYMENT_TOOL = /^(helm|kubectl|(helm|kustomize|argocd)-controller)$/

/** Warns of hooks that Helm or Argo CD would not run during an installation or an upgrade, such as test hooks. */
export function warnOfHooks(context: ManifestContext, manifests: readonly Manifest[]): void {
  for (const { object } of manifests) {
    for (const key of ['helm.sh/hook', 'argocd.argoproj.io/hook']) {
      const events = listedValues(object.metadata!.annotations?.[key])
      if (events.length === 0 || events.some((event) => /(install|upgrade|sync)$/.test(event))) continue
      const remedy = !key.startsWith('helm')
        ? 'remove it from the input'
        : events.some((event) => event.startsWith('test'))
          ? 'pass --skip-tests to helm template'
          : 'remove it from the input. --no-hooks does that for helm template, but also drops the install and upgrade hooks, which the chart may need'
      warn(
        context,
        'hook',
        `${describeObject(object)} is a ${quoted(events.join(','))} hook, but applying it runs it now; ${remedy}`,
      )
    }
  }
}

/**
 * Warns of stored fields that stay although the manifest omits them.
 *
 * @param results the result of each manifest's apply or dry run
 * @param before the objects as they were before the apply, by their position in the input
 */
export function warnOfLeftovers(
  context: ManifestContext,
  results: ReadonlyMap<Manifest, KubeObject>,
  fields: FieldOptions,
  before?: ReadonlyMap<number, KubeObject>,
): void {
  const stored = [...results].sort(([a], [b]) => a.position - b.position).map(([, object]) => object)
  if (fields.takeOver) warnOfOtherManagers(context, stored, fields)
  else warnOfKubectlFields(context, stored, fields)
  for (const [{ object, position }, result] of results) {
    if (groupKindOf(object) === 'Secret') warnOfSecretKeys(context, object, result, fields, before?.get(position))
  }
}

/**
 * Warns if a client-side `kubectl apply` still owns fields of an object. Without `force`, it warns only if the manifest
 * sets some of those fields too.
 */
function warnOfKubectlFields(
  context: ManifestContext,
  stored: readonly KubeObject[],
  { fieldManager, force }: FieldOptions,
): void {
  const affected = stored.filter((object) => {
    const entries = kubectlEntries(object)
    const own = applyEntry(object, fieldManager)?.fieldsV1 ?? {}
    return entries.length > 0 && (force || overlaps(own, fieldsOf(entries)))
  })
  if (affected.length === 0) return
  warn(
    context,
    'leftover field',
    `kubectl apply still owns fields of ${describeAll(affected)}, which stay even if the manifest omits them; if the manifest describes whole objects, pass takeOver: true`,
  )
}

/** Warns if another tool has deployed the same objects, and still owns fields that the manifest omits. */
function warnOfOtherManagers(context: ManifestContext, stored: readonly KubeObject[], fields: FieldOptions): void {
  const affected = new Map<string, Set<KubeObject>>()
  for (const object of stored) {
    const own = applyEntry(object, fields.fieldManager)?.fieldsV1 ?? {}
    // Do not warn about managers that this call takes over. They can still appear in `managedFields` if a diff has
    // predicted the object without a dry run.
    const taken = entriesToTake(object, fields)
    for (const entry of managedFieldsOf(object)) {
      const { manager = '', subresource, fieldsV1 = {} } = entry
      // Do not suggest taking over untracked fields, because any client may have set them.
      if (manager === UNTRACKED) continue
      if (subresource || taken.includes(entry) || !someLeaf(fieldsV1, (path) => !fieldsAt(own, path))) continue
      const hasDeployed = DEPLOYMENT_TOOL.test(manager) || overlaps(own, fieldsV1)
      if (hasDeployed) affected.set(manager, (affected.get(manager) ?? new Set<KubeObject>()).add(object))
    }
  }
  for (const [manager, objects] of affected) {
    warn(
      context,
      'leftover field',
      `${quoted(manager)} still owns fields of ${describeAll([...objects])}, which stay although the manifest omits them; if the manifest replaces that manager, pass takeOverFrom: ['${manager}']`,
    )
  }
}

/**
 * Warns of a Secret's keys that stay although the manifest omits them.
 *
 * An apply never removes a key that came from `stringData`, because the server records the owners before it converts
 * `stringData` to `data`. The key is left without an owner. Keys that a webhook added have no owner either, so this
 * warns only of keys that had an owner before the apply.
 */
function warnOfSecretKeys(
  context: ManifestContext,
  written: KubeObject,
  stored: KubeObject,
  fields: FieldOptions,
  before: KubeObject = stored,
): void {
  const wanted = secretKeysOf(written)
  const hasKey = ({ fieldsV1 }: ManagedFields, key: string): boolean =>
    !!(fieldsV1?.['f:data']?.[`f:${key}`] ?? fieldsV1?.['f:stringData']?.[`f:${key}`])
  // Detect whether this apply replaces Helm or `kubectl create`: it uses `takeOver` or `prune`, and sets one of that
  // tool's keys. The tool's other keys are then leftovers. A plain apply does not count, because it may come from a
  // controller that rotates just one key.
  const isDeployment = 'stringData' in written && (fields.takeOver || !!written.metadata!.labels?.[PART_OF])
  const isReplaced = (entry: ManagedFields): boolean =>
    isDeployment && /^(helm|kubectl-create)$/.test(entry.manager ?? '') && wanted.some((key) => hasKey(entry, key))
  const ours = [applyEntry(stored, fields.fieldManager), ...(fields.takeOver ? entriesToTake(stored, fields) : [])]
  const foreign = managedFieldsOf(stored).filter((entry) => !ours.includes(entry) && !isReplaced(entry))
  const left = secretKeysOf(stored).filter(
    (key) =>
      !wanted.includes(key) &&
      managedFieldsOf(before).some((entry) => hasKey(entry, key)) &&
      !foreign.some((entry) => hasKey(entry, key)),
  )
  if (left.length === 0 || areKeysSecret(left) || hasSplitPrivateKey(before)) return
  const patch = JSON.stringify({ data: Object.fromEntries(left.map((key) => [key, null])) })
  warn(
    context,
    'leftover Secret key',
    `${describeObject(stored)} keeps "${left.join('", "')}", because an apply cannot remove a key that stringData has set; send the merge patch ${patch}, and use data instead of stringData`,
  )
}

function describeAll([first, ...others]: readonly KubeObject[]): string {
  return describeObject(first!) + (others.length > 0 ? ` and ${others.length} more` : '')
}
