// Applies a manifest while the server is down, with clients that have not yet noticed the outage.
import { FreshReadSession, isApplyError } from '@freshread/client'
import { type Target, connectTo } from './clients.ts'
import type { Cluster } from './cluster.ts'
import { RESILIENT, SESSIONS } from './contenders.ts'
import type { Report } from './traffic.ts'
import { violationsOf } from './workload.ts'

const OBJECTS = 40

/** Creates the clients and fills their discovery caches. Call the returned function while the server is down. */
export async function prepareApply(cluster: Cluster, target: Target): Promise<() => Promise<Report>> {
  const programs = Object.entries(SESSIONS).map(([name, options], contender) => ({
    name,
    kube: connectTo(target, new FreshReadSession(options)),
    ids: Array.from({ length: OBJECTS }, (_, index) => `applied-${contender}-${index}`),
  }))
  for (const { kube } of programs) await kube.apply(manifestOf('before-the-restart'))

  return async () => {
    const outcomes = await Promise.all(
      programs.map(async ({ name, kube, ids }) => {
        try {
          await kube.apply(ids.map(manifestOf))
          return { name, ids, failures: [] }
        } catch (error) {
          if (!isApplyError(error)) throw error
          return { name, ids, failures: error.failures }
        } finally {
          await kube.close()
        }
      }),
    )
    const stored = await cluster.stored()
    const violations = outcomes.flatMap(({ name, ids, failures }) =>
      failures.flatMap(({ object, error }) => {
        const id = object.metadata!.name!
        // Even the resilient client may fail on the first object, because that request is how it detects the outage.
        const mayFail = name !== RESILIENT || id === ids[0]
        return violationsOf({ id, operation: 'create', error }, stored, mayFail).map(
          (each) => `${name}, apply: ${each}`,
        )
      }),
    )
    const rows = outcomes.map(({ name, failures }) => ({ name, [`failed objects of ${OBJECTS}`]: failures.length }))
    return { rows, violations }
  }
}

function manifestOf(id: string) {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: id, namespace: 'default' }, data: { id, count: '1' } }
}
