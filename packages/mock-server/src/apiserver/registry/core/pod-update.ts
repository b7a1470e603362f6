import type { KubeObject } from '@freshread/core'
import { forbidden, goQuote, invalid, required, type FieldError } from '@freshread/core/apiserver'
import { internalDiff } from '../../../lib/go/internal-diff.ts'
import { internalValue } from '../../../lib/go/internal-value.ts'
import {
  assign,
  fieldsAt,
  int64At,
  isSet,
  listAt,
  mapAt,
  semanticEqual,
  stringAt,
  type Fields,
} from '../../resources/fields.ts'
import { validateImageWhitespace } from '../validation/containers.ts'
import { annotationsOf } from '../../metadata/labels.ts'
import { inclusiveRange } from '../../../lib/validation/names.ts'
import { validateTolerations } from '../validation/scheduling.ts'
import { specOf, statusOf } from '../common.ts'

const UPDATABLE = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
  '`spec.schedulingGates` (only deletions of existing scheduling gates)',
  '`spec.nodeSelector` (only additions, and only while the pod has scheduling gates)',
  '`spec.affinity.nodeAffinity` (only while the pod has scheduling gates)',
].join(',')
const MAX_INT32 = 2 ** 31 - 1

/** Rejects changes to a pod's spec, except to the few mutable fields (`ValidatePodUpdate`). */
export function validateSpecUpdate(spec: Fields, before: Fields): FieldError[] {
  const errors: FieldError[] = []
  for (const list of ['containers', 'initContainers']) {
    const containers = listAt(spec, list)
    if (containers.length !== listAt(before, list).length) {
      return [...errors, forbidden(`spec.${list}`, 'pod updates may not add or remove containers')]
    }
    containers.forEach((container, i) => {
      if (stringAt(container, 'image') === '') errors.push(required(`spec.${list}[${i}].image`, ''))
      errors.push(...validateImageWhitespace(`spec.${list}[${i}]`, container))
    })
  }
  const deadline = int64At(spec, 'activeDeadlineSeconds')
  const oldDeadline = int64At(before, 'activeDeadlineSeconds')
  const at = 'spec.activeDeadlineSeconds'
  if (deadline !== undefined) {
    if (deadline < 0 || deadline > MAX_INT32) return [...errors, invalid(at, deadline, inclusiveRange(0, MAX_INT32))]
    if (oldDeadline !== undefined && oldDeadline < deadline) {
      return [...errors, invalid(at, deadline, 'must be less than or equal to previous value')]
    }
  } else if (oldDeadline !== undefined) {
    errors.push(invalid(at, null, 'must not update from a positive integer to nil value'))
  }
  errors.push(...onlyAddedTolerations(listAt(spec, 'tolerations'), listAt(before, 'tolerations')))
  errors.push(...onlyDeletedGates(listAt(spec, 'schedulingGates'), listAt(before, 'schedulingGates')))
  if (listAt(before, 'schedulingGates').length > 0) errors.push(...validateNodeConstraintsUpdate(spec, before))
  const munged = withoutUpdatable(spec, before)
  if (!semanticEqual(munged, before)) {
    const difference = internalDiff('core.PodSpec', before, munged)
    errors.push(forbidden('spec', `pod updates may not change fields other than ${UPDATABLE}\n${difference}`))
  }
  return errors
}

/** Returns the spec with its mutable fields reset to their stored values, so that the rest can be compared. */
function withoutUpdatable(spec: Fields, before: Fields): Fields {
  const munged = { ...spec }
  for (const list of ['containers', 'initContainers']) {
    if (!isSet(spec, list)) continue
    const old = listAt(before, list)
    munged[list] = listAt(spec, list).map((container, i) => ({ ...container, image: old[i]?.['image'] }))
  }
  for (const name of ['activeDeadlineSeconds', 'schedulingGates', 'tolerations']) assign(munged, name, before[name])
  const grace = int64At(before, 'terminationGracePeriodSeconds')
  if (grace !== undefined && grace < 0 && spec['terminationGracePeriodSeconds'] === 1)
    munged['terminationGracePeriodSeconds'] = grace
  if (listAt(before, 'schedulingGates').length > 0) {
    assign(munged, 'nodeSelector', before['nodeSelector'])
    assign(munged, 'affinity', withNodeAffinity(fieldsAt(spec, 'affinity'), fieldsAt(before, 'affinity')))
  }
  return munged
}

/** Returns the affinity with `nodeAffinity` reset to its stored value. */
function withNodeAffinity(affinity: Fields | undefined, before: Fields | undefined): Fields | undefined {
  const [nodes, old] = [affinity?.['nodeAffinity'], before?.['nodeAffinity']]
  if (semanticEqual(nodes, old)) return affinity
  const { nodeAffinity: _nodes, ...others } = affinity ?? {}
  if (before === undefined && !isSet(others, 'podAffinity') && !isSet(others, 'podAntiAffinity')) return undefined
  return { ...others, ...(isSet(before, 'nodeAffinity') && { nodeAffinity: old }) }
}

/**
 * Validates changes to the node selector and node affinity of a pod that has scheduling gates. Both may change, but only
 * to become stricter.
 */
function validateNodeConstraintsUpdate(spec: Fields, before: Fields): FieldError[] {
  const errors: FieldError[] = []
  const [wanted, old] = [mapAt(spec, 'nodeSelector'), mapAt(before, 'nodeSelector')]
  if (Object.entries(old).some(([key, value]) => wanted[key] !== value)) {
    const text = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)'
    errors.push(invalid('spec.nodeSelector', internalValue('map[string]string', spec['nodeSelector']), text))
  }
  const path = 'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms'
  const [terms, oldTerms] = [nodeTerms(spec), nodeTerms(before)]
  if (oldTerms.length > 0 && terms.length !== oldTerms.length) {
    const text = 'no additions/deletions to non-empty NodeSelectorTerms list are allowed'
    const shown = terms.length === 0 ? null : internalValue('[]core.NodeSelectorTerm', terms)
    return [...errors, invalid(path, shown, text)]
  }
  for (const [i, oldTerm] of oldTerms.entries()) {
    if (onlyAdds(terms[i]!, oldTerm)) continue
    const text = 'only additions are allowed (no mutations or deletions)'
    errors.push(invalid(`${path}[${i}]`, internalValue('core.NodeSelectorTerm', terms[i]), text))
  }
  return errors
}

function nodeTerms(spec: Fields): readonly Fields[] {
  const nodes = fieldsAt(fieldsAt(spec, 'affinity'), 'nodeAffinity')
  return listAt(fieldsAt(nodes, 'requiredDuringSchedulingIgnoredDuringExecution'), 'nodeSelectorTerms')
}

function onlyAdds(term: Fields, before: Fields): boolean {
  const lists = ['matchExpressions', 'matchFields'] as const
  // An empty term must stay empty. It matches no node, so adding a requirement would let it match more nodes.
  if (lists.every((name) => listAt(before, name).length === 0)) {
    return lists.every((name) => listAt(term, name).length === 0)
  }
  return lists.every((name) => {
    const old = listAt(before, name)
    return semanticEqual(listAt(term, name).slice(0, old.length), old)
  })
}

function onlyAddedTolerations(tolerations: readonly Fields[], before: readonly Fields[]): FieldError[] {
  const same = (a: Fields, b: Fields): boolean =>
    semanticEqual({ ...a, tolerationSeconds: null }, { ...b, tolerationSeconds: null })
  if (!before.every((old) => tolerations.some((toleration) => same(old, toleration)))) {
    return [forbidden('spec.tolerations', 'existing toleration can not be modified except its tolerationSeconds')]
  }
  return validateTolerations('spec.tolerations', tolerations)
}

function onlyDeletedGates(gates: readonly Fields[], before: readonly Fields[]): FieldError[] {
  const old = new Set(before.map((gate) => gate['name']))
  return gates.flatMap((gate, i) => {
    const text = `only deletion is allowed, but found new scheduling gate '${stringAt(gate, 'name')}'`
    if (old.has(gate['name'])) return []
    old.add(gate['name'])
    return [forbidden(`spec.schedulingGates[${i}].name`, text)]
  })
}

/**
 * Rejects an update that changes or removes an ephemeral container. Adding one is allowed
 * (`ValidatePodEphemeralContainersUpdate`).
 */
export function validateEphemeralUpdate(object: KubeObject, current: KubeObject): FieldError[] {
  if (annotationsOf(current)['kubernetes.io/config.mirror'] !== undefined) {
    return [forbidden('[]', 'static pods do not support ephemeral containers')]
  }
  const now = new Map(listAt(specOf(object), 'ephemeralContainers').map((container) => [container['name'], container]))
  const changed = listAt(specOf(current), 'ephemeralContainers').flatMap((old) => {
    const same = now.get(old['name'])
    if (same !== undefined && semanticEqual(same, old)) return []
    const what = same === undefined ? 'removed\n' : `changed\n${internalDiff('core.EphemeralContainer', old, same)}`
    const text = `existing ephemeral containers "${stringAt(old, 'name')}" may not be ${what}`
    return [forbidden('spec.ephemeralContainers', text)]
  })
  return [...changed, ...validateAddedNames(specOf(object), current)]
}

/** Rejects a new ephemeral container whose name already has a status (`validateAddedContainerName`). */
function validateAddedNames(spec: Fields, current: KubeObject): FieldError[] {
  const namesIn = (parent: Fields, ...lists: string[]): string[] =>
    lists.flatMap((list) => listAt(parent, list)).map((item) => stringAt(item, 'name'))
  const old = namesIn(specOf(current), 'ephemeralContainers')
  const reported = namesIn(
    statusOf(current),
    'initContainerStatuses',
    'containerStatuses',
    'ephemeralContainerStatuses',
  )
  const all = namesIn(spec, 'initContainers', 'containers', 'ephemeralContainers')
  return namesIn(spec, 'ephemeralContainers').flatMap((name, i) => {
    // The validation of the spec reports a duplicate name.
    if (old.includes(name) || !reported.includes(name) || all.indexOf(name) !== all.lastIndexOf(name)) return []
    const text = `a status for container ${goQuote(name)} is still present; the name may not be reused until the previous container's status is removed`
    return [forbidden(`spec.ephemeralContainers[${i}].name`, text)]
  })
}
