import { connect, runOperator } from '@freshread/client/node'
import { pino } from 'pino'
import { cronJobController } from './controller.ts'
import { webhooks } from './webhooks.ts'

// The Deployment needs none of these variables. They are for running outside a cluster.
const { PORT = 8080, TLS_PORT = 9443, TLS_CERT_FILE, TLS_KEY_FILE } = process.env

await runOperator({
  name: 'cronjobs',
  client: connect(),
  port: Number(PORT),
  logger: pino(),
  controllers: ({ kube, cache }) => [cronJobController(kube, cache)],
  webhooks,
  webhookServer: { port: Number(TLS_PORT), certFile: TLS_CERT_FILE, keyFile: TLS_KEY_FILE },
})
