import type { KubeObject } from '@freshread/core'
import {
  copyJSON,
  declared,
  goQuote,
  invalid,
  notSupported,
  required,
  tooLong,
  type FieldError,
} from '@freshread/core/apiserver'
import { matchesSelector } from '../../resources/label-selector.ts'
import { internalValue } from '../../../lib/go/internal-value.ts'
import {
  assign,
  defaultTo,
  ensureFields,
  fieldsAt,
  isSet,
  isTrueAt,
  listAt,
  numberAt,
  semanticEqual,
  stringAt,
  type Fields,
} from '../../resources/fields.ts'
import { ageOf, containerCells, isTrue, nameOf } from '../tables/cell-parts.ts'
import { ageAt, humanDuration } from '../../printers/human-duration.ts'
import { formatLabelSelector } from '../tables/selectors.ts'
import type { View } from '../../printers/view.ts'
import { immutable, immutableInternal, nonNegative } from '../validation/common.ts'
import { labelsOf, validateLabelSelector } from '../../metadata/labels.ts'
import { domainPrefixedPath, isDNSLabel } from '../../../lib/validation/names.ts'
import { validatePodTemplate } from '../validation/pod-spec.ts'
import { podWarnings } from '../validation/pod-warnings.ts'
import { resetStatus, selectable, specChanged, specOf, statusOf } from '../common.ts'
import { validateFailurePolicy } from './job-failure-policy.ts'
import { validateJobStatus } from './job-status.ts'
import { validateSuccessPolicy } from './job-success-policy.ts'
import type { KindRecord } from '../kind.ts'
import { podNameWarning } from '../workload.ts'
import { validateDelegation, validateDelegationUpdate, JOB_DELEGATION } from '../validation/scheduling-annotations.ts'
import { gatedFieldsAt, type GatedFields } from '../gated-fields.ts'

const NAME_LABELS = ['job-name', 'batch.kubernetes.io/job-name']
const UID_LABELS = ['controller-uid', 'batch.kubernetes.io/controller-uid']
const COMPLETION_MODES = ['NonIndexed', 'Indexed']
const MAX_PARALLELISM_INDEXED = 100_000
const MAX_FAILED_INDEXES = 100_000
/**
 * If a Job has `backoffLimitPerIndex` and its `completions` exceeds this number, its `parallelism` and `maxFailedIndexes`
 * may not exceed `MAX_WITH_MANY_COMPLETIONS`.
 */
const MANY_COMPLETIONS = 100_000
const MAX_WITH_MANY_COMPLETIONS = 10_000
const IMMUTABLE_FIELDS = ['completionMode', 'podFailurePolicy', 'backoffLimitPerIndex', 'managedBy', 'successPolicy']
/** Maps immutable fields to their internal Go types. Upstream's errors print a changed value in the format of that type. */
const INTERNAL_TYPES: Readonly<Record<string, string>> = {
  podFailurePolicy: '*batch.PodFailurePolicy',
  successPolicy: '*batch.SuccessPolicy',
}
const DELETE_WARNING =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them ' +
  'or set propagationPolicy=Orphan to suppress this warning'
/** The gated fields of a Job's spec (`pkg/api/job: DropDisabledFields`). */
export const GATED_JOB_FIELDS: GatedFields = {
  PodFailurePolicyName: ['podFailurePolicy.rules.name'],
  WorkloadWithJob: ['scheduling'],
}

const reset = resetStatus('api.batch.v1.JobStatus')

/** Jobs (`pkg/registry/batch/job/strategy.go`). */
export const job: KindRecord = {
  group: 'batch',
  resource: 'jobs',
  podSpec: ['spec', 'template', 'spec'],
  gatedFields: gatedFieldsAt('spec', GATED_JOB_FIELDS),
  defaults: {
    'api.batch.v1.Job': (object) => {
      const spec = ensureFields(object, 'spec')
      if (!isSet(spec, 'completions') && !isSet(spec, 'parallelism')) spec['completions'] = 1
      defaultTo(spec, 'parallelism', 1)
      defaultTo(spec, 'backoffLimit', isSet(spec, 'backoffLimitPerIndex') ? 2 ** 31 - 1 : 6)
      const labels = fieldsAt(fieldsAt(fieldsAt(spec, 'template'), 'metadata'), 'labels')
      const metadata = ensureFields(object, 'metadata')
      // If the Job has no labels, use the pod template's `labels` object itself, not a copy, as upstream does. Labels that
      // this request later adds to the template therefore also appear on the Job.
      if (labels !== undefined && !isSet(metadata, 'labels')) metadata['labels'] = labels
      defaultTo(spec, 'completionMode', 'NonIndexed')
      defaultTo(spec, 'suspend', false)
      defaultTo(spec, 'podReplacementPolicy', isSet(spec, 'podFailurePolicy') ? 'Failed' : 'TerminatingOrFailed')
      defaultTo(spec, 'manualSelector', false)
    },
  },
  table: { cells: jobCells },
  defaultPropagation: 'Orphan',
  prepareForCreate(object) {
    reset(object)
    if (!isTrueAt(specOf(object), 'manualSelector')) generateSelector(object)
    copyTemplateLabels(object)
  },
  prepareForUpdate: copyTemplateLabels,
  deleteWarnings: [DELETE_WARNING],
  fieldLabelError: (label) => `field label ${goQuote(label)} not supported for Job`,
  generation: specChanged,
  validate(object) {
    return [
      ...validateGenerated(object),
      ...validateJobSpec('spec', specOf(object)),
      ...validateSelector(specOf(object)),
      ...validateDelegation('metadata', object),
      ...validateIndexedName(object),
    ]
  },
  validateUpdate(object, current, context) {
    const delegation = validateDelegationUpdate(object, current, JOB_DELEGATION)
    if (context.subresource === 'status') return [...delegation, ...validateJobStatus(object, current)]
    const [spec, before] = [specOf(object), specOf(current)]
    const errors = [...validateJobSpec('spec', spec), ...validateSelector(spec)]
    errors.push(...validateCompletions(spec, before))
    errors.push(...immutable('spec.selector', spec['selector'], before['selector']))
    errors.push(...validatePodTemplateUpdate(object, current))
    errors.push(...IMMUTABLE_FIELDS.flatMap((name) => validateUnchanged(name, spec[name], before[name])))
    return [...errors, ...delegation, ...validateIndexedName(object)]
  },
  warnings(object, current) {
    const name = podNameWarning(object, current)
    if (current !== undefined && semanticEqual(object['spec'], current['spec'])) return name
    return [...name, ...jobWarnings('spec', specOf(object))]
  },
  ...selectable(
    (object) => ({ 'status.successful': String(numberAt(statusOf(object), 'succeeded') ?? 0) }),
    ['status.successful'],
  ),
}

/** Returns the warnings for a Job or a CronJob's Job template. */
export function jobWarnings(path: string, spec: Fields): string[] {
  const warnings: string[] = []
  const completions = numberAt(spec, 'completions') ?? 0
  const parallelism = numberAt(spec, 'parallelism') ?? 0
  if (spec['completionMode'] === 'Indexed' && completions > 100_000 && parallelism > 10_000) {
    warnings.push(
      'In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail',
    )
  }
  return [...warnings, ...podWarnings(fieldsAt(spec, 'template') ?? {}, `${path}.template`)]
}

/**
 * Copies the pod template's labels to a Job that has no labels. Upstream copies them later, when it reads the stored Job
 * and applies the defaults again.
 */
function copyTemplateLabels(object: KubeObject): void {
  const labels = labelsOf(fieldsAt(specOf(object), 'template'))
  if (Object.keys(labels).length === 0 || Object.keys(object.metadata.labels ?? {}).length > 0) return
  object.metadata.labels = { ...labels }
}

/** Generates the selector and template labels that link the Job to its pods (`generateSelector`). */
function generateSelector(object: KubeObject): void {
  const spec = specOf(object)
  const { name = '', uid = '' } = object.metadata
  const labels = ensureFields(ensureFields(ensureFields(spec, 'template'), 'metadata'), 'labels')
  for (const label of NAME_LABELS) labels[label] ??= name
  for (const label of UID_LABELS) labels[label] ??= uid
  const matchLabels = ensureFields(ensureFields(spec, 'selector'), 'matchLabels')
  matchLabels['batch.kubernetes.io/controller-uid'] ??= uid
}

function validateGenerated(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const selector = fieldsAt(spec, 'selector')
  if (isTrueAt(spec, 'manualSelector') || selector === undefined) return []
  const errors: FieldError[] = []
  const { name = '', uid = '' } = object.metadata
  const labels = labelsOf(fieldsAt(spec, 'template'))
  const expected = Object.fromEntries([
    ...UID_LABELS.map((label) => [label, uid]),
    ...NAME_LABELS.map((label) => [label, name]),
  ])
  for (const label of [...UID_LABELS, ...NAME_LABELS]) {
    const path = `spec.template.metadata.labels[${label}]`
    if (labels[label] === undefined) errors.push(required(path, `must be '${expected[label]}'`))
    else if (labels[label] !== expected[label])
      errors.push(invalid(path, internalValue('map[string]string', labels), `must be '${expected[label]}'`))
  }
  if (validateLabelSelector('', selector).length === 0 && !matchesSelector(selector, expected))
    errors.push(
      invalid('spec.selector', internalValue('meta.LabelSelector', selector), '`selector` not auto-generated'),
    )
  return errors
}

function validateSelector(spec: Fields): FieldError[] {
  const selector = fieldsAt(spec, 'selector')
  const errors =
    selector === undefined ? [required('spec.selector', '')] : validateLabelSelector('spec.selector', selector)
  const labels = labelsOf(fieldsAt(spec, 'template'))
  if (errors.length > 0 && selector !== undefined) return errors
  if (!matchesSelector(selector, labels)) {
    const shown = Object.keys(labels).length === 0 ? null : labels
    errors.push(
      invalid(
        'spec.template.metadata.labels',
        internalValue('map[string]string', shown),
        '`selector` does not match template `labels`',
      ),
    )
  }
  return errors
}

function validateIndexedName(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const completions = numberAt(spec, 'completions') ?? 0
  if (spec['completionMode'] !== 'Indexed' || completions === 0) return []
  const hostname = `${object.metadata.name}-${completions - 1}`
  if (isDNSLabel(hostname).length === 0) return []
  return [
    invalid('metadata.name', object.metadata.name, `will not able to create pod with invalid DNS label: ${hostname}`),
  ]
}

/** Validates the spec of a Job or of a CronJob's Job template. */
export function validateJobSpec(path: string, spec: Fields): FieldError[] {
  const errors: FieldError[] = []
  const number = (name: string): number | undefined => numberAt(spec, name)
  for (const name of [
    'parallelism',
    'completions',
    'activeDeadlineSeconds',
    'backoffLimit',
    'ttlSecondsAfterFinished',
    'backoffLimitPerIndex',
    'maxFailedIndexes',
  ]) {
    errors.push(...nonNegative(`${path}.${name}`, number(name)))
  }
  const maxFailed = number('maxFailedIndexes')
  if (maxFailed !== undefined && !isSet(spec, 'backoffLimitPerIndex')) {
    errors.push(declared(required(`${path}.backoffLimitPerIndex`, 'must be set when maxFailedIndexes is set')))
  }
  if (isSet(spec, 'managedBy')) {
    const managedBy = stringAt(spec, 'managedBy')
    errors.push(...domainPrefixedPath(`${path}.managedBy`, managedBy))
    if (managedBy.length > 63) errors.push(tooLong(`${path}.managedBy`, 63))
  }
  const mode = isSet(spec, 'completionMode') ? stringAt(spec, 'completionMode') : 'NonIndexed'
  if (!COMPLETION_MODES.includes(mode)) errors.push(notSupported(`${path}.completionMode`, mode, COMPLETION_MODES))
  if (mode === 'Indexed') errors.push(...validateIndexed(path, spec))
  else if (mode === 'NonIndexed') {
    for (const name of ['backoffLimitPerIndex', 'maxFailedIndexes']) {
      if (isSet(spec, name)) errors.push(invalid(`${path}.${name}`, spec[name], 'requires indexed completion mode'))
    }
  }
  const failure = fieldsAt(spec, 'podFailurePolicy')
  if (failure !== undefined) errors.push(...validateFailurePolicy(`${path}.podFailurePolicy`, failure, spec))
  if (isSet(spec, 'successPolicy') && mode !== 'Indexed') {
    errors.push(
      invalid(
        `${path}.successPolicy`,
        internalValue('batch.SuccessPolicy', spec['successPolicy']),
        'requires indexed completion mode',
      ),
    )
  } else if (isSet(spec, 'successPolicy')) errors.push(...validateSuccessPolicy(`${path}.successPolicy`, spec))
  const replacement = stringAt(spec, 'podReplacementPolicy')
  const replacements = failure === undefined ? ['Failed', 'TerminatingOrFailed'] : ['Failed']
  if (isSet(spec, 'podReplacementPolicy') && !replacements.includes(replacement)) {
    errors.push(notSupported(`${path}.podReplacementPolicy`, replacement, replacements))
  }
  const template = fieldsAt(spec, 'template') ?? {}
  errors.push(...validatePodTemplate(`${path}.template`, template))
  const policy = stringAt(fieldsAt(template, 'spec'), 'restartPolicy')
  const policyPath = `${path}.template.spec.restartPolicy`
  if (policy === 'Always' || policy === '') errors.push(required(policyPath, 'valid values: "OnFailure", "Never"'))
  else if (policy !== 'OnFailure' && policy !== 'Never')
    errors.push(notSupported(policyPath, policy, ['OnFailure', 'Never']))
  else if (failure !== undefined && policy !== 'Never') {
    errors.push(invalid(policyPath, policy, 'only "Never" is supported when podFailurePolicy is specified'))
  }
  return errors
}

/**
 * Validates `completions`, `parallelism` and `maxFailedIndexes` of an indexed Job. Their limits keep the lists of indexes
 * in the Job's status short.
 */
function validateIndexed(path: string, spec: Fields): FieldError[] {
  const errors: FieldError[] = []
  const [completions, maxFailed] = [numberAt(spec, 'completions'), numberAt(spec, 'maxFailedIndexes')]
  const parallelism = numberAt(spec, 'parallelism') ?? 0
  const atMost = (name: string, value: number, bound: number, when: string): void => {
    if (value > bound) errors.push(invalid(`${path}.${name}`, value, `must be less than or equal to ${bound}${when}`))
  }
  if (completions === undefined) errors.push(required(`${path}.completions`, 'when completion mode is Indexed'))
  atMost('parallelism', parallelism, MAX_PARALLELISM_INDEXED, ' when completion mode is Indexed')
  if (completions !== undefined && maxFailed !== undefined && maxFailed > completions) {
    errors.push(invalid(`${path}.maxFailedIndexes`, maxFailed, 'must be less than or equal to completions'))
  }
  atMost('maxFailedIndexes', maxFailed ?? 0, MAX_FAILED_INDEXES, '')
  if ((completions ?? 0) <= MANY_COMPLETIONS || !isSet(spec, 'backoffLimitPerIndex')) return errors
  if (maxFailed === undefined) {
    const text = `must be specified when completions is above ${MANY_COMPLETIONS}`
    errors.push(required(`${path}.maxFailedIndexes`, text))
  }
  const when = ` when completions are above ${MANY_COMPLETIONS} and used with backoff limit per index`
  atMost('parallelism', parallelism, MAX_WITH_MANY_COMPLETIONS, when)
  atMost('maxFailedIndexes', maxFailed ?? 0, MAX_WITH_MANY_COMPLETIONS, when)
  return errors
}

/**
 * Rejects a change to `completions`, unless the Job is indexed and the new value is unset or equals `parallelism`
 * (`validateCompletions`).
 */
function validateCompletions(spec: Fields, before: Fields): FieldError[] {
  if (spec['completionMode'] !== 'Indexed')
    return immutable('spec.completions', spec['completions'], before['completions'])
  if (semanticEqual(spec['completions'], before['completions'])) return []
  if (!isSet(spec, 'completions') || spec['completions'] === spec['parallelism']) return []
  return [invalid('spec.completions', spec['completions'], 'can only be modified in tandem with spec.parallelism')]
}

function validateUnchanged(name: string, value: unknown, current: unknown): FieldError[] {
  const type = INTERNAL_TYPES[name]
  return type === undefined
    ? immutable(`spec.${name}`, value, current)
    : immutableInternal(`spec.${name}`, type, value, current)
}

/**
 * Rejects changes to a Job's pod template. If the Job is suspended and has no active pods, the template's scheduling
 * fields, resources, labels and annotations may change.
 */
function validatePodTemplateUpdate(object: KubeObject, current: KubeObject): FieldError[] {
  const now = fieldsAt(specOf(object), 'template') ?? {}
  const old = fieldsAt(specOf(current), 'template') ?? {}
  const status = statusOf(current)
  const suspended = listAt(status, 'conditions').some((c) => c['type'] === 'Suspended' && c['status'] === 'True')
  const mutable =
    isTrueAt(specOf(current), 'suspend') && (!isSet(status, 'startTime') || suspended) && !numberAt(status, 'active')
  const munged = mutable ? withDirectives(old, now) : old
  if (semanticEqual(now, munged)) return []
  // If the Job is suspended and inactive, upstream reports the error at the pod spec instead of the whole template.
  return mutable
    ? [invalid('spec.template.spec', internalValue('core.PodSpec', fieldsAt(now, 'spec') ?? {}), 'field is immutable')]
    : [invalid('spec.template', internalValue('core.PodTemplateSpec', now), 'field is immutable')]
}

function withDirectives(old: Fields, now: Fields): Fields {
  const out = copyJSON(old)
  const from = fieldsAt(now, 'spec') ?? {}
  const into = ensureFields(out, 'spec')
  for (const name of ['nodeSelector', 'tolerations', 'schedulingGates']) into[name] = from[name]
  const affinity = fieldsAt(from, 'affinity')
  const others = { ...fieldsAt(into, 'affinity'), nodeAffinity: affinity?.['nodeAffinity'] }
  // The caller compares the returned template with the new one, and `affinity: {}` does not equal an unset `affinity`.
  // So omit an empty `affinity` from the result if the new template has no `affinity`.
  const none = affinity === undefined && Object.values(others).every((value) => value === undefined)
  assign(into, 'affinity', none ? undefined : others)
  const meta = fieldsAt(now, 'metadata')
  for (const name of ['labels', 'annotations']) ensureFields(out, 'metadata')[name] = meta?.[name]
  for (const list of ['containers', 'initContainers']) {
    const wanted = listAt(from, list)
    listAt(into, list).forEach((container, i) => {
      if (wanted[i] !== undefined) container['resources'] = wanted[i]['resources']
    })
  }
  return out
}

function jobCells(job: View, now: number): readonly unknown[] {
  const completions = job.at('spec', 'completions')
  const parallelism = job.at('spec', 'parallelism').number()
  const succeeded = job.at('status', 'succeeded').number()
  const of = parallelism > 1 ? `1 of ${parallelism}` : '1'
  const start = job.at('status', 'startTime')
  const end = job.at('status', 'completionTime')
  const started = Date.parse(start.string())
  const duration = end.exists ? humanDuration(Date.parse(end.string()) - started) : ageAt(now, started)
  const conditions = ['Complete', 'Failed', 'Terminating', 'Suspended', 'FailureTarget', 'SuccessCriteriaMet']
  const status = conditions.find((type) =>
    type === 'Terminating' ? job.at('metadata', 'deletionTimestamp').exists : isTrue(job, type),
  )
  return [
    nameOf(job),
    status ?? 'Running',
    completions.exists ? `${succeeded}/${completions.number()}` : `${succeeded}/${of}`,
    start.exists ? duration : '',
    ageOf(job, now),
    ...containerCells(job.at('spec', 'template')),
    formatLabelSelector(job.at('spec', 'selector')),
  ]
}
