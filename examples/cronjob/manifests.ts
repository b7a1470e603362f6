import { operatorManifests } from '@freshread/client/extension'
import { CronJob } from './cronjob.ts'
import rules from './rbac.json' with { type: 'json' }
import { webhooks } from './webhooks.ts'

export default operatorManifests({
  name: 'cronjobs',
  namespace: 'ops',
  // Otherwise, uninstalling the operator would delete everything else in that namespace.
  createNamespace: false,
  image: 'registry.example.com/cronjobs:1',
  resources: [CronJob],
  webhooks,
  rules,
})
