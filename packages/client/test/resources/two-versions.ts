// A resource with two versions, on the mock server or on the real one at `KUBE_API`.
import { z } from 'zod'
import { type DefinedResource, type Webhook, admissionWebhook, defineResource } from '../../src/extension.ts'
import type { Kept } from '../../src/extension/resource/resource-types.ts'
import type { KubeObject, ResourceClient } from '../../src/index.ts'
import { type WebhookCluster, startWebhookCluster, uniqueName } from '../support/clusters/webhook-cluster.ts'

export const cluster: WebhookCluster = await startWebhookCluster()

export const metadata = { name: 'a' }
export const label = { metadata: { labels: { touched: 'yes' } } }
export const image: z.ZodString = z.string()
export const keyed = (item: z.ZodObject, ...keys: string[]): z.ZodType =>
  z.array(item).meta({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': keys })
export const same = (spec: Spec): Spec => spec
export const stamp = (object: { metadata: Spec }): void => void (object.metadata.annotations = { seen: 'yes' })
const status = z.object({ ok: z.boolean().optional() })

// oxlint-disable-next-line typescript/no-explicit-any -- each test has its own schemas
export type Spec = Record<string, any>
type App = DefinedResource
type Client = ResourceClient<KubeObject & { metadata: Spec; spec: Spec; status?: Spec }, never>

export interface Release {
  v1: z.ZodRawShape
  v2: z.ZodRawShape
  /** Converts a spec from v2 to v1, regardless of which is the storage version. */
  to: (spec: Spec, kept: Kept) => Spec
  from: (spec: Spec, kept: Kept) => Spec
  /** Whether to pass `to` and `from` in the `convert` option. Only then do they receive `kept`. */
  isExplicit?: boolean
  mutate?: (object: { spec: Spec; metadata: Spec }) => void
  group?: string
  storage?: 'v1' | 'v2'
}

export function define(release: Release): App {
  const { v1, v2, to, from, isExplicit, storage = 'v1', group = `${uniqueName()}.example.com` } = release
  const functions = (toStorage: typeof to, fromStorage: typeof to) => {
    const convert = {
      toStorage: ({ spec }: Spec, kept: Kept) => ({ spec: toStorage(spec, kept) }),
      fromStorage: ({ spec }: Spec, kept: Kept) => ({ spec: fromStorage(spec, kept) }),
    }
    return isExplicit ? { convert } : convert
  }
  return defineResource({
    group,
    kind: 'App',
    plural: 'apps',
    storage: storage as 'v1',
    versions: {
      v1: { spec: z.object(v1), status, ...((storage === 'v2' && functions(from, to)) as object) },
      v2: { spec: z.object(v2), status, ...((storage === 'v1' && functions(to, from)) as object) },
    },
  }) as unknown as App
}

export async function install(release: Release): Promise<{ App: App; group: string; v1: Client; v2: Client }> {
  const App = define(release)
  const { mutate } = release
  const admission: Webhook[] = mutate
    ? [admissionWebhook({ for: App, mutate: mutate as never }), admissionWebhook({ for: App })]
    : []
  await cluster.install(App.crd, [App.conversionWebhook, ...admission])
  const client = (version: string) =>
    App.client(cluster.kube, { namespace: 'default', version } as never) as unknown as Client
  return { App, group: App.group, v1: client('v1'), v2: client('v2') }
}
