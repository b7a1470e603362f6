// Applies a manifest while the server is down, with a client that has not yet noticed the outage.
import { type ApplyError, FreshReadSession, isApplyError } from '@freshread/client'
import { type Target, connectTo } from './clients.ts'
import type { Cluster } from './cluster.ts'
import { FRESHREAD } from './contenders.ts'
import type { Report } from './traffic.ts'
import { violationsOf } from './workload.ts'

const OBJECTS = 40

/** Creates the client and fills its discovery cache. Call the returned function while the server is down. */
export async function prepareApply(cluster: Cluster, target: Target): Promise<() => Promise<Report>> {
  const kube = connectTo(target, new FreshReadSession())
  const ids = Array.from({ length: OBJECTS }, (_, index) => `applied-${index}`)
  await kube.apply(manifestOf('before-the-restart'), { fieldManager: 'test' })

  return async () => {
    let failures: ApplyError['failures'] = []
    try {
      await kube.apply(ids.map(manifestOf), { fieldManager: 'test' })
    } catch (error) {
      if (!isApplyError(error)) throw error
      failures = error.failures
    } finally {
      await kube.close()
    }
    const stored = await cluster.stored()
    const violations = failures.flatMap(({ object, error }) => {
      const id = object.metadata!.name!
      // The first object may fail, because that request is how the client detects the outage.
      const broken = violationsOf({ id, operation: 'create', error }, stored, id === ids[0])
      return broken.map((each) => `${FRESHREAD}, apply: ${each}`)
    })
    return { rows: [{ name: FRESHREAD, [`failed objects of ${OBJECTS}`]: failures.length }], violations }
  }
}

function manifestOf(id: string) {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: id, namespace: 'default' }, data: { id, count: '1' } }
}
