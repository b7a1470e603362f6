import type { KubeObject, ObjectMeta } from '@freshread/core'
import { copyJSON, forbidden, type FieldError } from '@freshread/core/apiserver'
import { sortedByKey } from '../../../lib/go/order.ts'
import {
  assign,
  defaultTo,
  defaultZero,
  ensureFields,
  fieldsAt,
  int64At,
  isSet,
  isTrueAt,
  listAt,
  mapAt,
  stringAt,
  type Fields,
} from '../../resources/fields.ts'
import { timestamp } from '../../resources/system-fields.ts'
import { podCells, podRowConditions } from '../tables/pod-cells.ts'
import { nonNegative } from '../validation/common.ts'
import { validateImageWhitespace } from '../validation/containers.ts'
import { annotationsOf, labelsOf } from '../../metadata/labels.ts'
import { validateAppArmorMatch, validatePodAnnotations } from '../validation/pod-annotations.ts'
import { validatePodSpec } from '../validation/pod-spec.ts'
import { hostNameWarning, podWarnings } from '../validation/pod-warnings.ts'
import { isMain, keepMeta, META_FOR_STATUS, selectable, specChanged, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'
import { syncAppArmor } from './pod-app-armor.ts'
import { qosClass } from './pod-qos.ts'
import { podQuota } from './pod-quota.ts'
import { preparePodResize, validatePodResize } from './pod-resize.ts'
import { preparePodStatus, validatePodStatus } from './pod-status.ts'
import { validateEphemeralUpdate, validateSpecUpdate } from './pod-update.ts'
import { gatedFieldsAt, findFields } from '../gated-fields.ts'
import { POD_STATUS, HTTP_ACTIONS } from '../disabled-fields.ts'
import { isLimitOnly } from '../validation/resource-names.ts'
import { defaultPodResources } from './pod-level-defaults.ts'

const FIELD_LABELS = [
  'spec.nodeName',
  'spec.restartPolicy',
  'spec.schedulerName',
  'spec.serviceAccountName',
  'spec.hostNetwork',
  'status.phase',
  'status.podIP',
  'status.podIPs',
  'status.nominatedNodeName',
]

/** Pods (`pkg/registry/core/pod/strategy.go`). */
export const pod: KindRecord = {
  group: '',
  resource: 'pods',
  podSpec: ['spec'],
  gatedFields: gatedFieldsAt('status', POD_STATUS),
  defaultsGate: 'H2CContainerProbe',
  withGatedDefaults: withHTTPProtocols,
  indexedFields: ['spec.nodeName'],
  answersDeleted: true,
  quota: podQuota,
  resetFields: { status: [['spec'], ['metadata', 'deletionTimestamp'], ['metadata', 'ownerReferences']] },
  defaults: {
    'api.core.v1.Pod': defaultPod,
    'api.core.v1.PodStatus': (status) => {
      const ip = stringAt(status, 'podIP')
      const first = stringAt(listAt(status, 'podIPs')[0], 'ip')
      if (ip !== '' && first !== ip) status['podIPs'] = [{ ip }]
      else if (ip === '' && first !== '') status['podIP'] = first
    },
  },
  table: { cells: podCells, conditions: podRowConditions },
  prepareForCreate(object, context) {
    const spec = specOf(object)
    object['status'] = { phase: 'Pending' }
    if (listAt(spec, 'schedulingGates').length > 0) {
      statusOf(object)['conditions'] = [
        {
          type: 'PodScheduled',
          status: 'False',
          lastProbeTime: null,
          lastTransitionTime: timestamp(context.clock),
          reason: 'SchedulingGated',
          message: 'Scheduling is blocked due to non-empty scheduling gates',
        },
      ]
    }
    mergeLabelKeys(object)
    defaultPodResources(spec)
    syncAppArmor(object, context)
    statusOf(object)['qosClass'] = qosClass(spec)
  },
  prepareForUpdate(object, current, context) {
    switch (context.subresource) {
      case '':
        if (!isSet(specOf(object), 'resources')) assign(specOf(object), 'resources', specOf(current)['resources'])
        return
      case 'status':
        preparePodStatus(object, current)
        return
      case 'ephemeralcontainers': {
        const added = specOf(object)['ephemeralContainers']
        keepMeta(object, current, META_FOR_STATUS)
        object['spec'] = copyJSON(current['spec'])
        object['status'] = copyJSON(current['status'])
        assign(specOf(object), 'ephemeralContainers', added)
        return
      }
      case 'resize':
        preparePodResize(object, current, context)
    }
  },
  generation: specChanged,
  validate(object) {
    const spec = specOf(object)
    const errors = validatePod(object)
    if (listAt(spec, 'ephemeralContainers').length > 0) {
      errors.push(forbidden('spec.ephemeralContainers', 'cannot be set on create'))
    }
    if (stringAt(spec, 'nodeName') !== '' && listAt(spec, 'schedulingGates').length > 0) {
      errors.push(forbidden('spec.nodeName', 'cannot be set until all schedulingGates have been cleared'))
    }
    errors.push(...validateAppArmorMatch(annotationsOf(object), spec))
    return errors
  },
  validateUpdate(object, current, context) {
    switch (context.subresource) {
      case 'status':
        return validatePodStatus(object, current)
      case 'ephemeralcontainers':
        return [...validatePod(object), ...validateEphemeralUpdate(object, current)]
      case 'resize':
        return validatePodResize(object, current, validatePod(object))
      default:
        return isMain(context) ? validateMainUpdate(object, current) : []
    }
  },
  warnings(object, current) {
    if (current !== undefined) return []
    return [...hostNameWarning(object.metadata.name ?? '', "the Pod's hostname"), ...podWarnings(object)]
  },
  checkGracefulDelete(object, requested) {
    const spec = specOf(object)
    const phase = stringAt(statusOf(object), 'phase')
    const period = requested ?? int64At(spec, 'terminationGracePeriodSeconds') ?? 0
    if (stringAt(spec, 'nodeName') === '' || phase === 'Failed' || phase === 'Succeeded')
      return { gracePeriodSeconds: 0 }
    return { gracePeriodSeconds: period < 0 ? 1 : period }
  },
  ...selectable(selectableFields, FIELD_LABELS),
  fieldLabels: { ...Object.fromEntries(FIELD_LABELS.map((name) => [name, name])), 'spec.host': 'spec.nodeName' },
}

function selectableFields(object: KubeObject): Record<string, string> {
  const spec = specOf(object)
  const status = statusOf(object)
  return {
    'spec.nodeName': stringAt(spec, 'nodeName'),
    'spec.restartPolicy': stringAt(spec, 'restartPolicy'),
    'spec.schedulerName': stringAt(spec, 'schedulerName'),
    'spec.serviceAccountName': stringAt(spec, 'serviceAccountName'),
    'spec.hostNetwork': String(isTrueAt(spec, 'hostNetwork')),
    'status.phase': stringAt(status, 'phase'),
    'status.podIP': stringAt(listAt(status, 'podIPs')[0], 'ip'),
    'status.nominatedNodeName': stringAt(status, 'nominatedNodeName'),
  }
}

function validateMainUpdate(object: KubeObject, current: KubeObject): FieldError[] {
  const [spec, before] = [specOf(object), specOf(current)]
  // An unchanged spec was already validated when it was stored, so validate only the annotations.
  if (spec === before) return validatePodAnnotations('metadata.annotations', annotationsOf(object), spec)
  return [...validatePod(object), ...validateSpecUpdate(spec, before)]
}

function validatePod(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  return [
    ...validatePodAnnotations('metadata.annotations', annotationsOf(object), spec),
    ...validateOwnSpec(spec, object.metadata),
  ]
}

function validateOwnSpec(spec: Fields, metadata: ObjectMeta): FieldError[] {
  const errors = validatePodSpec('spec', spec, metadata)
  if (stringAt(spec, 'serviceAccountName') === '') {
    listAt(spec, 'volumes').forEach((volume, i) =>
      listAt(fieldsAt(volume, 'projected'), 'sources').forEach((source, j) => {
        const at = `spec.volumes[${i}].projected.sources[${j}].serviceAccountToken`
        const text = 'must not be specified when serviceAccountName is not set'
        if (isSet(source, 'serviceAccountToken')) errors.push(forbidden(at, text))
      }),
    )
  }
  errors.push(...nonNegative('spec.terminationGracePeriodSeconds', int64At(spec, 'terminationGracePeriodSeconds')))
  for (const list of ['containers', 'initContainers']) {
    listAt(spec, list).forEach((container, i) =>
      errors.push(...validateImageWhitespace(`spec.${list}[${i}]`, container)),
    )
  }
  return errors
}

/** Merges the `matchLabelKeys` and `mismatchLabelKeys` of affinity terms and spread constraints into their selectors. */
function mergeLabelKeys(object: KubeObject): void {
  const spec = specOf(object)
  const labels = labelsOf(object)
  const merge = (term: Fields | undefined): void => {
    const selector = fieldsAt(term, 'labelSelector')
    if (selector === undefined) return
    for (const [name, operator] of [
      ['matchLabelKeys', 'In'],
      ['mismatchLabelKeys', 'NotIn'],
    ] as const) {
      for (const key of (term![name] ?? []) as string[]) {
        const value = labels[key]
        if (value === undefined) continue
        selector['matchExpressions'] = [...listAt(selector, 'matchExpressions'), { key, operator, values: [value] }]
      }
    }
  }
  for (const kind of ['podAffinity', 'podAntiAffinity']) {
    const affinity = fieldsAt(fieldsAt(spec, 'affinity'), kind)
    listAt(affinity, 'requiredDuringSchedulingIgnoredDuringExecution').forEach(merge)
    for (const term of listAt(affinity, 'preferredDuringSchedulingIgnoredDuringExecution'))
      merge(fieldsAt(term, 'podAffinityTerm'))
  }
  listAt(spec, 'topologySpreadConstraints').forEach(merge)
}

function defaultPod(pod: Fields): void {
  const spec = ensureFields(pod, 'spec')
  // A negative grace period becomes 1 second. This applies only to pods: a pod template keeps the negative value.
  if ((int64At(spec, 'terminationGracePeriodSeconds') ?? 0) < 0) {
    spec['terminationGracePeriodSeconds'] = 1
  }
  for (const list of ['containers', 'initContainers']) {
    for (const container of listAt(spec, list)) {
      const resources = fieldsAt(container, 'resources')
      const limits = Object.entries(mapAt(resources, 'limits')).filter(([name]) => !isLimitOnly(name))
      if (limits.length > 0)
        resources!['requests'] = sortedByKey({ ...Object.fromEntries(limits), ...mapAt(resources, 'requests') })
      if (!isTrueAt(spec, 'hostNetwork')) continue
      for (const port of listAt(container, 'ports')) defaultZero(port, 'hostPort', port['containerPort'])
    }
  }
  defaultTo(spec, 'enableServiceLinks', true)
}

/** Gives a pod's HTTP probes and hooks the protocol `HTTP1`. A pod template has no such default. */
function withHTTPProtocols(object: KubeObject): KubeObject {
  const actionsOf = (one: KubeObject): Fields[] =>
    findFields(specOf(one), HTTP_ACTIONS).map(([handler]) => fieldsAt(handler, 'httpGet')!)
  if (actionsOf(object).every((action) => isSet(action, 'protocol'))) return object
  const copy = { ...object, spec: copyJSON(object['spec']) }
  for (const action of actionsOf(copy)) defaultTo(action, 'protocol', 'HTTP1')
  return copy
}
