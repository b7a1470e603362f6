import type { KubeObject } from '@freshread/core'
import { declared, invalid, notSupported, required, type FieldError } from '@freshread/core/apiserver'
import {
  defaultTo,
  defaultZero,
  ensureFields,
  fieldsAt,
  isSet,
  listAt,
  numberAt,
  stringAt,
  type Fields,
} from '../../resources/fields.ts'
import { ageOf, containerCells, nameOf } from '../tables/cell-parts.ts'
import {
  declaredImmutable,
  intOrPercent,
  intOrPercentValue,
  nonNegative,
  notAboveHundredPercent,
} from '../validation/common.ts'
import { isEmptySelector, validateLabelSelector } from '../../metadata/labels.ts'
import { checked, isDNSLabel } from '../../../lib/validation/names.ts'
import { validateClaimSpec } from '../validation/persistent-volume-claim.ts'
import { validatePodTemplate } from '../validation/pod-spec.ts'
import { collisionCount, counts, notAbove } from '../validation/status.ts'
import { metaOf, resetStatus, specChanged, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'
import { validateAlwaysRestarts, templateMatches, templateWarnings } from '../workload.ts'

const RETENTION = ['Retain', 'Delete']
const IMMUTABLE_FIELDS = ['serviceName', 'podManagementPolicy']

/** StatefulSets (`pkg/registry/apps/statefulset/strategy.go`). */
export const statefulSet: KindRecord = {
  group: 'apps',
  resource: 'statefulsets',
  podSpec: ['spec', 'template', 'spec'],
  countsReplicas: true,
  defaults: {
    'api.apps.v1.StatefulSet': (object) => {
      const spec = ensureFields(object, 'spec')
      defaultZero(spec, 'podManagementPolicy', 'OrderedReady')
      const strategy = ensureFields(spec, 'updateStrategy')
      if (!strategy['type']) {
        strategy['type'] = 'RollingUpdate'
        ensureFields(strategy, 'rollingUpdate')
      }
      const rolling = fieldsAt(strategy, 'rollingUpdate')
      if (strategy['type'] === 'RollingUpdate' && rolling !== undefined) {
        defaultTo(rolling, 'partition', 0)
        defaultTo(rolling, 'maxUnavailable', 1)
      }
      const retention = ensureFields(spec, 'persistentVolumeClaimRetentionPolicy')
      defaultZero(retention, 'whenDeleted', 'Retain')
      defaultZero(retention, 'whenScaled', 'Retain')
      defaultTo(spec, 'replicas', 1)
      defaultTo(spec, 'revisionHistoryLimit', 10)
    },
  },
  table: {
    cells: (set, now) => [
      nameOf(set),
      `${set.at('status', 'readyReplicas').number()}/${set.at('spec', 'replicas').number()}`,
      ageOf(set, now),
      ...containerCells(set.at('spec', 'template')),
    ],
  },
  validateName: isDNSLabel,
  prepareForCreate: resetStatus('api.apps.v1.StatefulSetStatus'),
  setDefaults(object) {
    // Upstream's conversion to apps/v1 sets `apiVersion` and `kind` on each claim template.
    for (const claim of listAt(specOf(object), 'volumeClaimTemplates')) {
      claim['apiVersion'] = 'v1'
      claim['kind'] = 'PersistentVolumeClaim'
    }
  },
  generation: specChanged,
  validate(object, context) {
    const spec = specOf(object)
    const errors = validateSpec(object, context.enabled('StatefulSetRecreateStrategy'))
    listAt(spec, 'volumeClaimTemplates').forEach((claim, i) => {
      errors.push(...validateClaimSpec(`spec.volumeClaimTemplates[${i}].spec`, fieldsAt(claim, 'spec') ?? {}))
    })
    const service = stringAt(spec, 'serviceName')
    if (service !== '') errors.push(...checked('spec.serviceName', service, isDNSLabel))
    return errors
  },
  validateUpdate(object, current, context) {
    if (context.subresource === 'status') return validateStatus(object, current)
    const [spec, before] = [specOf(object), specOf(current)]
    const wasRecreate = fieldsAt(before, 'updateStrategy')?.['type'] === 'Recreate'
    return [
      ...validateSpec(object, wasRecreate || context.enabled('StatefulSetRecreateStrategy')),
      ...declaredImmutable('spec.selector', spec['selector'], before['selector']),
      ...declaredImmutable('spec.volumeClaimTemplates', untypedClaims(spec), untypedClaims(before)),
      ...IMMUTABLE_FIELDS.flatMap((name) => declaredImmutable(`spec.${name}`, spec[name], before[name])),
    ]
  },
  warnings(object, current) {
    const limit = numberAt(specOf(object), 'revisionHistoryLimit') ?? 0
    const text =
      'spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended'
    return [...templateWarnings(object, current), ...(limit < 0 ? [text] : [])]
  },
}

/**
 * Returns `volumeClaimTemplates` without each template's `kind` and `apiVersion`, which upstream's internal type omits.
 * Returns `null` if there are no templates.
 */
function untypedClaims(spec: Fields): readonly Fields[] | null {
  const claims = listAt(spec, 'volumeClaimTemplates')
  return claims.length === 0 ? null : claims.map(({ kind: _kind, apiVersion: _version, ...claim }) => claim)
}

function validateSpec(object: KubeObject, allowsRecreate: boolean): FieldError[] {
  const spec = specOf(object)
  const errors: FieldError[] = []
  const policy = stringAt(spec, 'podManagementPolicy')
  if (policy !== 'OrderedReady' && policy !== 'Parallel') {
    errors.push(invalid('spec.podManagementPolicy', policy, "must be 'OrderedReady' or 'Parallel'"))
  }
  errors.push(...validateStrategy(fieldsAt(spec, 'updateStrategy') ?? {}, allowsRecreate))
  const retention = fieldsAt(spec, 'persistentVolumeClaimRetentionPolicy')
  for (const name of ['whenDeleted', 'whenScaled']) {
    const value = stringAt(retention, name)
    const path = `spec.persistentVolumeClaimRetentionPolicy.${name}`
    if (!RETENTION.includes(value)) errors.push(notSupported(path, value, RETENTION))
  }
  errors.push(...nonNegative('spec.replicas', numberAt(spec, 'replicas')))
  errors.push(...nonNegative('spec.minReadySeconds', numberAt(spec, 'minReadySeconds')))
  errors.push(...nonNegative('spec.ordinals.start', numberAt(fieldsAt(spec, 'ordinals'), 'start')))
  const selector = fieldsAt(spec, 'selector')
  if (selector === undefined) errors.push(declared(required('spec.selector', '')))
  else {
    const wrong = validateLabelSelector('spec.selector', selector)
    if (wrong.length > 0) return [...errors, ...wrong, invalid('spec.selector', selector, '')]
    if (isEmptySelector(selector))
      errors.push(invalid('spec.selector', selector, 'empty selector is invalid for statefulset'))
  }
  const template = withClaims(spec)
  return [
    ...errors,
    ...templateMatches(spec, template),
    ...validatePodTemplate('spec.template', template),
    ...validateAlwaysRestarts(template, 'StatefulSet'),
  ]
}

/**
 * Returns the pod template to validate, with a volume added for each claim template. It omits `hostname` and
 * `subdomain`, because the StatefulSet controller overwrites them.
 */
function withClaims(spec: Fields): Fields {
  const template = fieldsAt(spec, 'template') ?? {}
  const podSpec = { ...fieldsAt(template, 'spec') }
  delete podSpec['subdomain']
  delete podSpec['hostname']
  const claims = listAt(spec, 'volumeClaimTemplates')
  if (claims.length > 0) {
    const names = new Set(claims.map((claim) => stringAt(metaOf(claim as unknown as KubeObject), 'name')))
    const own = listAt(podSpec, 'volumes').filter((volume) => !names.has(stringAt(volume, 'name')))
    podSpec['volumes'] = [...[...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } })), ...own]
  }
  return { ...template, spec: podSpec }
}

function validateStrategy(strategy: Fields, allowsRecreate: boolean): FieldError[] {
  const path = 'spec.updateStrategy'
  const rolling = fieldsAt(strategy, 'rollingUpdate')
  const type = stringAt(strategy, 'type')
  // Like `OnDelete`, `Recreate` has no parameters.
  switch (type === 'Recreate' && allowsRecreate ? 'OnDelete' : type) {
    case '':
      return [required(path, '')]
    case 'OnDelete':
      if (rolling === undefined) return []
      return [
        invalid(`${path}.rollingUpdate`, internalRolling(rolling), "only allowed for updateStrategy 'RollingUpdate'"),
      ]
    case 'RollingUpdate': {
      if (rolling === undefined) return []
      const errors = nonNegative(`${path}.rollingUpdate.partition`, numberAt(rolling, 'partition'))
      if (!isSet(rolling, 'maxUnavailable')) return errors
      const at = `${path}.rollingUpdate.maxUnavailable`
      const value = rolling['maxUnavailable']
      errors.push(...intOrPercent(at, value))
      if (intOrPercentValue(value) === 0) errors.push(invalid(at, value, 'cannot be 0'))
      return [...errors, ...notAboveHundredPercent(at, value)]
    }
    default: {
      const shown = { Type: strategy['type'], RollingUpdate: rolling === undefined ? null : internalRolling(rolling) }
      const types = allowsRecreate ? "'RollingUpdate', 'OnDelete', or 'Recreate'" : "'RollingUpdate' or 'OnDelete'"
      return [invalid(path, shown, `must be ${types}`)]
    }
  }
}

/**
 * Formats `rollingUpdate` for an error message. Upstream prints the value as its internal Go struct, so the keys are
 * capitalized Go field names.
 */
function internalRolling(rolling: Fields): Fields {
  return { Partition: rolling['partition'] ?? 0, MaxUnavailable: rolling['maxUnavailable'] ?? null }
}

function validateStatus(object: KubeObject, current: KubeObject): FieldError[] {
  const status = statusOf(object)
  const replicas = ['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas']
  return [
    ...counts(status, ['replicas', ...replicas, 'observedGeneration', 'collisionCount']),
    ...notAbove(status, replicas, 'replicas', 'cannot be greater than status.replicas'),
    ...notAbove(status, ['availableReplicas'], 'readyReplicas', 'cannot be greater than status.readyReplicas'),
    ...collisionCount(status, statusOf(current)),
  ]
}
