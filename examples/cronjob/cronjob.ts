import { builtIn, defineResource } from '@freshread/client/extension'
import { z } from 'zod'
import { isValidSchedule } from './schedule.ts'

const spec = z.object({
  schedule: z
    .string()
    .regex(/^[^ ]+( [^ ]+){4}$/)
    .refine(isValidSchedule, 'is not a valid cron schedule'),
  jobTemplate: builtIn(z, 'JobTemplateSpec'),
  concurrencyPolicy: z.enum(['Allow', 'Forbid', 'Replace']).default('Allow'),
  startingDeadlineSeconds: z.int32().min(1).optional(),
  suspend: z.boolean().default(false),
  successfulJobsHistoryLimit: z.int32().min(0).default(3),
  failedJobsHistoryLimit: z.int32().min(0).default(1),
})
const status = z.object({ active: z.array(z.string()).optional(), lastScheduleTime: z.iso.datetime().optional() })

const field = z
  .string()
  .regex(/^[^ ]+$/)
  .default('*')
const schedule = z.object({ minute: field, hour: field, dayOfMonth: field, month: field, dayOfWeek: field })

export const CronJob = defineResource({
  group: 'batch.example.com',
  kind: 'CronJob',
  plural: 'cronjobs',
  storage: 'v1',
  versions: {
    v1: { spec, status, columns: [{ name: 'Schedule', type: 'string', jsonPath: '.spec.schedule' }] },
    v2: {
      spec: spec.extend({ schedule }),
      status,
      convert: {
        toStorage({ spec }) {
          const { minute = '*', hour = '*', dayOfMonth = '*', month = '*', dayOfWeek = '*' } = spec.schedule ?? {}
          const schedule = spec.schedule && [minute, hour, dayOfMonth, month, dayOfWeek].join(' ')
          return { spec: { ...spec, schedule } }
        },
        fromStorage({ spec: { schedule, ...rest } }) {
          if (schedule === undefined) return { spec: rest }
          // A write is converted before it is validated, so extra parts must stay.
          const [minute, hour, dayOfMonth, month, ...last] = schedule.split(' ')
          return { spec: { ...rest, schedule: { minute, hour, dayOfMonth, month, dayOfWeek: last.join(' ') } } }
        },
      },
    },
  },
})
