import { admissionWebhook } from '@freshread/client/extension'
import { CronJob } from './cronjob.ts'

export const webhooks = [
  CronJob.conversionWebhook,
  admissionWebhook({
    for: CronJob,
    // A pod's usual default, Always, is invalid in a Job.
    mutate({ spec }) {
      const pod = spec.jobTemplate.spec?.template.spec
      if (pod) pod.restartPolicy ??= 'Never'
    },
  }),
  admissionWebhook({
    for: CronJob,
    // A Job's name has at most 63 characters, including the suffix with the time.
    validate: ({ metadata: { name = '' } }) =>
      name.length > 52 ? [{ field: 'metadata.name', message: 'must have at most 52 characters' }] : [],
  }),
]
