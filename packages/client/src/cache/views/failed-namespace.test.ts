import { expect, it, onTestFinished } from 'vitest'
import { settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { abortable } from '../../lib/deadline.ts'
import { KubeCache } from './kube-cache.ts'

it.each([{ namespaces: ['denied', 'slow'] }, { namespaceSelector: 'team=a' }])(
  'an aborted read with timeoutMs leaves no request open after one namespace has failed: %j',
  async (options) => {
    const cluster = await startCluster()
    const cache = new KubeCache()
    onTestFinished(() => (cache.close(), cluster.close()))
    const namespaces = clientOf(cluster).resource('v1', 'namespaces')
    for (const name of ['denied', 'slow']) {
      await settle(cluster.clock, namespaces.create({ metadata: { name, labels: { team: 'a' } } }))
    }
    const pending: Request[] = []
    const fetch = async (request: Request): Promise<Response> => {
      if (!request.url.includes('/configmaps')) return cluster.fetch(request)
      if (request.url.includes('/slow/') && request.url.includes('labelSelector')) {
        pending.push(request)
        return abortable(new Promise(() => {}), request.signal)
      }
      return Response.json({ kind: 'Status', code: 403, reason: 'Forbidden' }, { status: 403 })
    }
    const kube = clientOf({ ...cluster, fetch }, { warn() {} })
    const view = cache.of(kube.resource('v1', 'configmaps'), options)
    const caller = new AbortController()
    const read = view.list({ labelSelector: 'app=web', signal: caller.signal, timeoutMs: 60_000 })
    await expect(settle(cluster.clock, read)).rejects.toMatchObject({ code: 403 })
    caller.abort()
    await cluster.clock.step(100)
    expect(pending.map(({ signal }) => signal.aborted)).toEqual([true])
  },
)
