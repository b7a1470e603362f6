// A validating webhook that allows every write of a ConfigMap, and fails closed.
import { once } from 'node:events'
import { createServer } from 'node:https'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { KubeClient } from '@freshread/client'
import { pathOf } from './clients.ts'
import { type Cluster, PORTS } from './cluster.ts'
import { until } from './until.ts'

const NAME = 'restarts.example.com'
const CONFIGURATIONS = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations'

export interface Webhook {
  /** Refuses connections for `ms` milliseconds. */
  goDown(ms: number): Promise<void>
  remove(): Promise<void>
}

export async function installWebhook({ admin, certificate, primary, standby }: Cluster): Promise<Webhook> {
  let reviews = 0
  const server = createServer(certificate, (request, response) => {
    reviews++
    response.setHeader('content-type', 'application/json')
    json(request).then(
      (body) => {
        const { request: review, ...type } = body as { request: { uid: string } }
        return response.end(JSON.stringify({ ...type, response: { uid: review.uid, allowed: true } }))
      },
      () => response.destroy(),
    )
  }).unref()
  const listen = (): Promise<unknown> => once(server.listen(PORTS.webhook, '127.0.0.1'), 'listening')
  const close = (): void => server.close().closeAllConnections()
  /**
   * Waits until both replicas have started or stopped calling the webhook. Each watches the configuration separately.
   */
  const untilCalled = async (expected: boolean): Promise<void> => {
    for (const { base } of [primary, standby]) {
      const kube = new KubeClient({ baseURL: base })
      await until('the webhook configuration', async () => {
        const before = reviews
        await kube.request({ method: 'POST', path: `${pathOf()}?dryRun=All`, body: { metadata: { name: 'dry' } } })
        const wasCalled = reviews > before
        return wasCalled === expected
      })
    }
  }

  await listen()
  const webhook = {
    name: NAME,
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    clientConfig: { url: `https://127.0.0.1:${PORTS.webhook}`, caBundle: btoa(certificate.cert) },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE', 'UPDATE'], resources: ['configmaps'] }],
  }
  await admin.request({ method: 'POST', path: CONFIGURATIONS, body: { metadata: { name: NAME }, webhooks: [webhook] } })
  await untilCalled(true)
  return {
    async goDown(ms) {
      close()
      await sleep(ms)
      await listen()
    },
    async remove() {
      await admin.request({ method: 'DELETE', path: `${CONFIGURATIONS}/${NAME}` })
      await untilCalled(false)
      close()
    },
  }
}
