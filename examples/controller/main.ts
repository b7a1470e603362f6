// Uses the pod's service account, or your kubeconfig's current context. Of several copies, one is elected to work.
import { connect, runOperator } from '@freshread/client/node'
import { pino } from 'pino'
import { MANAGER } from './manifests.ts'
import { websiteController } from './website-controller.ts'

const logger = pino()

await runOperator({
  name: MANAGER,
  client: connect(),
  port: Number(process.env['PORT'] ?? 8080),
  logger,
  controllers: ({ kube, cache }) => [
    websiteController(kube, cache).on('reconciled', (key) => logger.info({ key }, 'Reconciled')),
  ],
})
