// Runs every contender at once through restarts of real servers.
import { setTimeout as sleep } from 'node:timers/promises'
import { KubeClient, mayHaveBeenApplied } from '@freshread/client'
import { RealServer, defaultPort } from '../../conformance/oracle/real-server.ts'
import { startBalancer } from './balancer.ts'
import { CONTENDERS, WAITING } from './contenders.ts'
import { type CallResult, OPERATIONS, call, counterFor, timesApplied, violationsOf } from './workload.ts'

const CALLS = 200
const INTERVAL_MS = 200

/** Unlike an administrator, this user depends on RBAC, whose caches are empty just after a start. */
const BINDING = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRoleBinding',
  metadata: { name: 'jane' },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
  subjects: [{ kind: 'User', name: 'jane' }],
}

/** Prints the figures of each scenario, and returns the violations. */
export async function playOnReal(): Promise<string[]> {
  const first = new RealServer({ authorization: 'RBAC' })
  const second = new RealServer({ authorization: 'RBAC', port: defaultPort + 10, etcdOf: first })
  const admin = new KubeClient({ baseURL: first.base })
  try {
    await first.start()
    await admin.apply(BINDING)
    const graceful = await run('graceful', admin, first.secureBase, () => first.restart())
    const kill = await run('kill', admin, first.secureBase, () => first.restart({ signal: 'SIGKILL', downMs: 20_000 }))
    await second.start()
    const balancer = await startBalancer([first.secureBase, second.secureBase])
    const rolling = await run('rolling', admin, balancer, () => first.restart().then(() => second.restart()))
    return [...graceful, ...kill, ...rolling]
  } finally {
    await second.stop()
    await first.stop()
  }
}

async function run(scenario: string, admin: KubeClient, url: string, disrupt: () => Promise<void>): Promise<string[]> {
  const maps = admin.resource('v1', 'configmaps', { namespace: 'default' })
  const runs = Object.entries(CONTENDERS).map(([name, create], contender) => ({
    name,
    ...create({ url, token: 'jane' }),
    ids: Array.from({ length: CALLS }, (_, index) => `${scenario}-${contender}-${index}`),
    results: [] as CallResult[],
  }))
  for (const id of runs.flatMap(({ ids }) => ids)) await maps.create(counterFor(id))
  const calls = runs.flatMap(({ ids, client, results }) =>
    ids.map(async (id, index) => {
      await sleep(index * INTERVAL_MS)
      results.push(await call(client, OPERATIONS[index % OPERATIONS.length]!, id))
    }),
  )
  await Promise.all([...calls, sleep(3000).then(disrupt)])

  const { items } = await maps.list({ consistent: true }).all()
  console.table(
    runs.map(({ name, results, requests }) => ({
      scenario,
      name,
      failures: results.filter(({ error }) => error).length,
      duplicates: results.filter((result) => timesApplied(result, items) > 1).length,
      requests: requests(),
    })),
  )
  const { results } = runs.find(({ name }) => name === WAITING)!
  const inFlight = results.filter(
    ({ operation, error }) => ['create', 'increment'].includes(operation) && error && mayHaveBeenApplied(error),
  )
  // The calls do not overlap on a healthy server, so each stop can interrupt only one.
  const mayFail = inFlight.slice(0, scenario === 'rolling' ? 2 : 1)
  return results.flatMap((result) => violationsOf(result, items, mayFail.includes(result)))
}
