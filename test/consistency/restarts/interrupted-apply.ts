// Applies a manifest while the server is down, with clients that have seen no sign of that.
import { FreshReadSession, isApplyError } from '@freshread/client'
import { type Target, connectTo } from './clients.ts'
import type { Cluster } from './cluster.ts'
import { RESILIENT, SESSIONS } from './contenders.ts'
import type { Report } from './traffic.ts'
import { violationsOf } from './workload.ts'

const OBJECTS = 40

/** Completes the discovery. Call the returned function while the server is down. */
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
        // The first object reveals the outage.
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
