// An operator on KubeCache and the object reconciler, for the tests of explore(). It manages the Widget `a`.
import { Controller, KubeCache, KubeClient, LeaderElector } from '@freshread/client'
import type { KubeObject, Predicate, ReconcileContext, ReconcileResult, ResourceClient } from '@freshread/client'
import type { OtherActor, RunContext } from '../src/explore/explore.ts'
import type { KubeServer } from '../src/server/kube-server.ts'
import { crd } from '../../../test/support/objects.ts'

interface Widget extends KubeObject {
  status?: { count?: number; time?: string }
}

interface Api extends ReconcileContext {
  readonly widgets: ResourceClient<Widget>
  readonly maps: ResourceClient
  readonly setStatus: (status: NonNullable<Widget['status']>) => Promise<void>
}

export interface OperatorOptions {
  readonly reconcile: (widget: Widget, api: Api) => Promise<ReconcileResult | void>
  readonly predicate?: Predicate<Widget>
  readonly electsLeader?: boolean
  readonly ignoresMaps?: boolean
}

export const widgetCrd: Record<string, unknown> = crd('Widget', { versions: [{ subresources: { status: {} } }] })

export async function setup(server: KubeServer): Promise<void> {
  await server.load([widgetCrd, { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a' } }])
}

export const userDeletes: Record<string, OtherActor> = {
  'a user deletes it': (kube) => kube.fetch('/apis/example.com/v1/namespaces/default/widgets/a', { method: 'DELETE' }),
}

export function operator(options: OperatorOptions): (context: RunContext) => Promise<void> {
  const { reconcile, predicate = () => true, electsLeader, ignoresMaps } = options
  return async ({ fetch, signal }) => {
    const kube = new KubeClient({ baseURL: 'http://cluster', fetch })
    const widgets = kube.resource<Widget>('example.com/v1', 'widgets').in('default')
    const maps = kube.resource<KubeObject>('v1', 'configmaps').in('default')
    const setStatus: Api['setStatus'] = async (status) => void (await widgets.status.patch('a', { status }))
    const cache = new KubeCache()
    const controller = new Controller({
      for: cache.of(widgets),
      predicate,
      reconcile: (widget, context) => reconcile(widget, { ...context, widgets, maps, setStatus }),
    }).on('error', () => {})
    if (!ignoresMaps) controller.watches(cache.of(maps), () => ['default/a'])
    if (!electsLeader) return controller.run({ signal })
    const leases = kube.resource('coordination.k8s.io/v1', 'leases').in('default')
    const elector = new LeaderElector(leases, { name: 'operator', identity: 'pod-1' })
    await elector.run((leading) => controller.run({ signal: leading }), { signal })
  }
}
