// A server that calls a test's webhooks: the mock server, or the real one at `KUBE_API`, which reaches them over TLS.
import { randomUUID } from 'node:crypto'
import { createServer } from 'node:https'
import { text } from 'node:stream/consumers'
import { createKubeServer } from '@freshread/mock-server'
import { vi } from 'vitest'
import { WAIT_TIMEOUT_MS } from '../../../../../test/support/time-limits.ts'
import { makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { type DefinedResource, type Webhook, admissionWebhook } from '../../../src/extension.ts'
import { KubeClient, type KubeObject } from '../../../src/index.ts'
import type { MutatingWebhook } from '../../../src/types.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'
import { oracleVersion } from '../../../../../test/support/real-server/files.ts'

export interface WebhookCluster {
  readonly kube: KubeClient
  /** Applies the CRD, and registers the webhooks. A second call for the same CRD simulates an upgrade. */
  install(crd: DefinedResource['crd'] | undefined, webhooks: readonly (Webhook | undefined)[]): Promise<void>
  /** Deletes everything that `install` has created. */
  reset(): Promise<void>
  close(): Promise<void>
}

/** The real server keeps its objects between tests, so names must be unique. */
export function uniqueName(): string {
  return `t${randomUUID().slice(0, 8)}`
}

export async function startWebhookCluster(): Promise<WebhookCluster> {
  const realURL = process.env['KUBE_API']
  const served = new Map<string, Webhook>()
  const handle = (request: Request): Promise<Response> =>
    served.get(new URL(request.url).pathname)!.fetch(request, { onError() {} })
  const mock = realURL
    ? undefined
    : createKubeServer({ emulatedVersion: oracleVersion, webhookHandlers: { 'default/hooks': { fetch: handle } } })
  const tls = realURL ? await listen(handle) : undefined
  const kube = new KubeClient({ baseURL: realURL ?? 'http://kube.test', ...(mock && { fetch: mock.fetch }) })
  const cleanups = new Map<string, () => Promise<unknown>>()

  function serve(webhook: Webhook): MutatingWebhook['clientConfig'] {
    const path = `/${uniqueName()}`
    served.set(path, webhook)
    return tls
      ? { url: tls.url + path, caBundle: tls.caBundle }
      : { service: { namespace: 'default', name: 'hooks', path } }
  }

  async function apply(object: KubeObject): Promise<void> {
    await kube.apply(object as never, { fieldManager: 'test', force: true })
    const { name } = object.metadata!
    const objects = kube.resource(object.apiVersion!, `${object.kind!.toLowerCase()}s`)
    cleanups.set(`${object.kind}/${name}`, () => objects.delete(name!))
  }

  /**
   * Registers webhooks, and waits until a canary webhook is called. The real server loads a configuration with a delay.
   */
  async function register(type: 'mutating' | 'validating', webhooks: readonly Webhook[]): Promise<void> {
    const name = uniqueName()
    const called = vi.fn()
    const canary = admissionWebhook({
      for: { apiVersion: 'v1', resource: 'secrets' },
      objectSelector: { matchLabels: { name } },
      [type === 'mutating' ? 'mutate' : 'validate']: called,
    })
    const entries = [...webhooks, canary].flatMap((webhook) =>
      webhook.registration.type === type ? [{ ...webhook.registration.webhook, clientConfig: serve(webhook) }] : [],
    )
    if (entries.length === 1) return
    const kind = type === 'mutating' ? 'MutatingWebhookConfiguration' : 'ValidatingWebhookConfiguration'
    await apply({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind,
      metadata: { name },
      webhooks: entries,
    } as KubeObject)
    const secrets = kube.resource('v1', 'secrets', { namespace: 'default' })
    await until(async () => {
      await secrets.create({ metadata: { name, labels: { name } } }, { dryRun: 'All' })
      return called.mock.calls.length > 0
    })
  }

  async function applyCrd(original: DefinedResource['crd'], conversion: Webhook | undefined): Promise<void> {
    const crd = structuredClone(original)
    if (conversion) crd.spec.conversion!.webhook!.clientConfig = serve(conversion)
    // Add a unique printer column, to detect when the server has loaded this revision of the CRD.
    const column = { name: uniqueName(), type: 'string', jsonPath: '.metadata.name' }
    const version = crd.spec.versions.find(({ storage }) => storage)!
    version.additionalPrinterColumns = [column]
    await apply(crd)
    const url = `${realURL ?? 'http://kube.test'}/apis/${crd.spec.group}/${version.name}/${crd.spec.names.plural}`
    const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' }
    await until(async () => (await (await (mock?.fetch ?? fetch)(url, { headers })).text()).includes(column.name))
  }

  return {
    kube,
    async install(crd, given) {
      const webhooks = given.filter((webhook) => webhook !== undefined)
      if (crd)
        await applyCrd(
          crd,
          webhooks.find(({ registration }) => registration.type === 'conversion'),
        )
      await register('mutating', webhooks)
      await register('validating', webhooks)
    },
    async reset() {
      for (const cleanup of [...cleanups.values()].toReversed()) await cleanup()
      cleanups.clear()
    },
    async close() {
      await mock?.close()
      tls?.close()
    },
  }
}

async function until(isDone: () => Promise<boolean>): Promise<void> {
  await vi.waitUntil(isDone, WAIT_TIMEOUT_MS)
}

async function listen(
  handle: (request: Request) => Promise<Response>,
): Promise<{ url: string; caBundle: string; close(): void }> {
  const { cert, key } = await makeCertificate(['127.0.0.1'])
  // Never close idle connections. The API server does not retry a review that races with such a close.
  const server = createServer({ cert, key, keepAliveTimeout: 0 }, (incoming, outgoing) => {
    const headers = { 'content-type': 'application/json' }
    void text(incoming)
      .then((body) => handle(new Request(`https://127.0.0.1${incoming.url}`, { method: 'POST', headers, body })))
      .then(async (response) => outgoing.writeHead(response.status, headers).end(await response.text()))
  })
  const port = await listenOnLoopback(server)
  return {
    url: `https://127.0.0.1:${port}`,
    caBundle: btoa(cert),
    close: () => void server.close().closeAllConnections(),
  }
}
