// A resource with two versions, on the mock server or on the real one at `KUBE_API`.
import { type DefinedResource, type Webhook, admissionWebhook } from '../../../src/extension.ts'
import type { KubeObject, ResourceClient } from '../../../src/index.ts'
import { type WebhookCluster, startWebhookCluster, uniqueName } from '../clusters/webhook-cluster.ts'
import { type Release, type Spec, define } from './release.ts'

export const cluster: WebhookCluster = await startWebhookCluster()

type App = DefinedResource
type Client = ResourceClient<KubeObject & { metadata: Spec; spec: Spec; status?: Spec }, never>

export async function install(release: Release): Promise<{ App: App; group: string; v1: Client; v2: Client }> {
  const App = define({ group: `${uniqueName()}.example.com`, ...release })
  const { mutate } = release
  const admission: Webhook[] = mutate
    ? [admissionWebhook({ for: App, mutate: mutate as never }), admissionWebhook({ for: App })]
    : []
  await cluster.install(App.crd, [App.conversionWebhook, ...admission])
  const client = (version: string) =>
    App.client(cluster.kube, { namespace: 'default', version } as never) as unknown as Client
  return { App, group: App.group, v1: client('v1'), v2: client('v2') }
}
