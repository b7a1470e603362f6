import type { KubeObject } from '@freshread/core'
import { invalid, notSupported, required, type FieldError, declared } from '@freshread/core/apiserver'
import {
  defaultTo,
  defaultZero,
  ensureFields,
  fieldsAt,
  int64At,
  isSet,
  isTrueAt,
  numberAt,
  semanticEqual,
  stringAt,
} from '../../resources/fields.ts'
import { ageOf, containerCells, nameOf } from '../tables/cell-parts.ts'
import { since } from '../../printers/human-duration.ts'
import { formatLabelSelector } from '../tables/selectors.ts'
import { nonNegative, oneOf } from '../validation/common.ts'
import { cronError } from '../validation/cron.ts'
import { resetStatus, specChanged, specOf } from '../common.ts'
import { GATED_JOB_FIELDS, jobWarnings, validateJobSpec } from './job.ts'
import type { KindRecord } from '../kind.ts'
import { podNameWarning } from '../workload.ts'
import { validateDelegation } from '../validation/scheduling-annotations.ts'
import { gatedFieldsAt } from '../gated-fields.ts'

/**
 * The maximum length of a CronJob's name. The controller appends 11 characters to name each Job, and a Job's name is
 * limited to 63 characters.
 */
const MAX_NAME_LENGTH = 52

/** CronJobs (`pkg/registry/batch/cronjob/strategy.go`). */
export const cronJob: KindRecord = {
  group: 'batch',
  resource: 'cronjobs',
  podSpec: ['spec', 'jobTemplate', 'spec', 'template', 'spec'],
  gatedFields: gatedFieldsAt('spec.jobTemplate.spec', GATED_JOB_FIELDS),
  defaults: {
    'api.batch.v1.CronJob': (object) => {
      const spec = ensureFields(object, 'spec')
      defaultZero(spec, 'concurrencyPolicy', 'Allow')
      defaultTo(spec, 'suspend', false)
      defaultTo(spec, 'successfulJobsHistoryLimit', 3)
      defaultTo(spec, 'failedJobsHistoryLimit', 1)
    },
  },
  table: {
    cells: (job, now) => {
      const suspend = job.at('spec', 'suspend')
      const last = job.at('status', 'lastScheduleTime')
      return [
        nameOf(job),
        job.at('spec', 'schedule').string(),
        job.at('spec', 'timeZone').string('<none>'),
        suspend.exists ? (suspend.bool() ? 'True' : 'False') : '<unset>',
        job.at('status', 'active').list().length,
        last.exists ? since(last, now) : '<none>',
        ageOf(job, now),
        ...containerCells(job.at('spec', 'jobTemplate', 'spec', 'template')),
        formatLabelSelector(job.at('spec', 'jobTemplate', 'spec', 'selector')),
      ]
    },
  },
  prepareForCreate: resetStatus('api.batch.v1.CronJobStatus'),
  generation: specChanged,
  validate(object) {
    const { name = '' } = object.metadata
    const errors = validateSpec(object, undefined)
    if (name.length > MAX_NAME_LENGTH)
      errors.push(invalid('metadata.name', name, `must be no more than ${MAX_NAME_LENGTH} characters`))
    return errors
  },
  validateUpdate: (object, current, context) => (context.subresource === 'status' ? [] : validateSpec(object, current)),
  warnings(object, current) {
    const warnings = [...podNameWarning(object, current)]
    const template = fieldsAt(fieldsAt(specOf(object), 'jobTemplate'), 'spec') ?? {}
    if (current === undefined || !semanticEqual(object['spec'], current['spec'])) {
      warnings.push(...jobWarnings('spec.jobTemplate.spec', template))
    }
    if (current !== undefined && stringAt(specOf(object), 'schedule').includes('TZ')) {
      const more = 'see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details'
      warnings.push(`cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, ${more}`)
    }
    return warnings
  },
}

function validateSpec(object: KubeObject, current: KubeObject | undefined): FieldError[] {
  const spec = specOf(object)
  const before = current === undefined ? undefined : specOf(current)
  const errors: FieldError[] = []
  const schedule = stringAt(spec, 'schedule')
  const zone = isSet(spec, 'timeZone') ? stringAt(spec, 'timeZone') : undefined
  if (schedule === '') errors.push(declared(required('spec.schedule', '')))
  else {
    const error = cronError(schedule)
    if (error !== undefined) errors.push(invalid('spec.schedule', schedule, error))
    const hadZone = stringAt(before, 'schedule').includes('TZ')
    if (schedule.includes('TZ') && (!hadZone || zone !== undefined)) {
      const text = hadZone
        ? 'cannot use both timeZone field and TZ or CRON_TZ in schedule'
        : 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead'
      errors.push(invalid('spec.schedule', schedule, text))
    }
  }
  errors.push(...nonNegative('spec.startingDeadlineSeconds', int64At(spec, 'startingDeadlineSeconds')))
  if (zone !== undefined && zone !== before?.['timeZone']) errors.push(...validateTimeZone(zone))
  errors.push(...oneOf('spec.concurrencyPolicy', stringAt(spec, 'concurrencyPolicy'), ['Allow', 'Forbid', 'Replace']))
  const job = fieldsAt(fieldsAt(spec, 'jobTemplate'), 'spec') ?? {}
  const path = 'spec.jobTemplate.spec'
  errors.push(...validateJobSpec(path, job))
  const template = fieldsAt(spec, 'jobTemplate') ?? {}
  errors.push(...validateDelegation('spec.jobTemplate.metadata', template, fieldsAt(before, 'jobTemplate')))
  if (isSet(job, 'selector'))
    errors.push(invalid(`${path}.selector`, job['selector'], '`selector` will be auto-generated'))
  if (isTrueAt(job, 'manualSelector')) errors.push(notSupported(`${path}.manualSelector`, true, ['nil', 'false']))
  errors.push(...nonNegative('spec.successfulJobsHistoryLimit', numberAt(spec, 'successfulJobsHistoryLimit')))
  return [...errors, ...nonNegative('spec.failedJobsHistoryLimit', numberAt(spec, 'failedJobsHistoryLimit'))]
}

function validateTimeZone(zone: string): FieldError[] {
  const path = 'spec.timeZone'
  if (zone === '') return [invalid(path, zone, 'timeZone must be nil or non-empty string')]
  const parts = zone.split('/')
  const bad = (part: string): boolean =>
    part === '.' || part === '..' || !/^[A-Za-z.\-_0-9+]{1,14}$/.test(part) || part.startsWith('-')
  if (parts.some(bad)) return [invalid(path, zone, `unknown time zone ${zone}`)]
  if (zone.toLowerCase() === 'local') {
    const text = 'timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones'
    return [invalid(path, zone, text), ...(zone === 'Local' ? [] : [invalid(path, zone, `unknown time zone ${zone}`)])]
  }
  return isKnownTimeZone(zone) ? [] : [invalid(path, zone, `unknown time zone ${zone}`)]
}

/** Whether the JavaScript runtime knows the time zone. kube-apiserver uses its host's time zone database instead. */
function isKnownTimeZone(zone: string): boolean {
  try {
    new Intl.DateTimeFormat('en', { timeZone: zone }).format()
    return true
  } catch {
    return false
  }
}
