// Usage: many-users.ts
// Serves 200 users from one process, against a mock server with TLS and RBAC. Counts connections, watches and access
// reviews, and compares an authorized cached read with a plain one.
import { subscribe } from 'node:diagnostics_channel'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { FreshReadSession, KubeCache, type KubeClient } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { serve } from '@freshread/mock-server/http'

const USERS = 200
/** An HTTP/2 connection to the server carries 100 requests at a time, and a burst beyond that opens another. */
const AT_ONCE = 40
const OBJECTS = 50
const ROUNDS = 21
const READS_PER_ROUND = 200

let connections = 0
subscribe('net.server.socket', () => void connections++)

const names = Array.from({ length: USERS }, (_, index) => `user-${index}`)
const tokens = Object.fromEntries(names.map((username) => [username, { username, groups: ['team'] }]))
const cluster = await serve({ port: 0, tls: true, authorize: 'rbac', tokens })
const directory = mkdtempSync(join(tmpdir(), 'freshread-many-users-'))
const kubeconfig = join(directory, 'kubeconfig')
writeFileSync(kubeconfig, cluster.kubeconfig)

const kube = connect({ kubeconfig })
const settingsOf = (client: KubeClient) => client.resource('v1', 'configmaps', { namespace: 'default' })
const rbac = 'rbac.authorization.k8s.io'
await kube.resource(`${rbac}/v1`, 'roles', { namespace: 'default' }).create({
  metadata: { name: 'reader' },
  rules: [{ apiGroups: [''], resources: ['configmaps'], verbs: ['get', 'list'] }],
})
await kube.resource(`${rbac}/v1`, 'rolebindings', { namespace: 'default' }).create({
  metadata: { name: 'reader' },
  roleRef: { apiGroup: rbac, kind: 'Role', name: 'reader' },
  subjects: [{ kind: 'Group', name: 'team' }],
})
for (let index = 0; index < OBJECTS; index++) {
  await settingsOf(kube).create({ metadata: { name: `setting-${index}` }, data: { value: 'x'.repeat(100) } })
}

const cache = new KubeCache()
const view = cache.of(settingsOf(kube))
const users = names.map((token) => kube.with({ token, session: new FreshReadSession() }))
const visit = (as: KubeClient) => Promise.all([settingsOf(as).get('setting-0'), view.list({ as })])
for (let index = 0; index < USERS; index += AT_ONCE) await Promise.all(users.slice(index, index + AT_ONCE).map(visit))
const { journal } = cluster.server
const reviews = journal.entries({ resource: 'selfsubjectaccessreviews' }).length
console.log(`${USERS} users, ${AT_ONCE} at a time, each with one live read and one cached list:`)
console.table({ connections, watches: journal.reads({ verb: 'watch' }).length, reviews })
await Promise.all(users.map(visit))
console.log(`Connections after a burst of all users at once: ${connections}`)

type Read = (user: KubeClient) => Promise<unknown>

async function microsecondsOf(read: Read): Promise<number> {
  const start = performance.now()
  for (let index = 0; index < READS_PER_ROUND; index++) await read(users[index % USERS]!)
  return ((performance.now() - start) * 1000) / READS_PER_ROUND
}

/** Alternates the two, so that both meet the same load. */
async function compare(plain: Read, authorized: Read): Promise<object> {
  const rounds: [number, number][] = []
  for (let round = 0; round < ROUNDS; round++)
    rounds.push([await microsecondsOf(plain), await microsecondsOf(authorized)])
  const median = (values: number[]): number => Number(values.sort((a, b) => a - b)[ROUNDS >> 1]!.toFixed(2))
  return {
    'plain µs': median(rounds.map(([time]) => time)),
    'authorized µs': median(rounds.map(([, time]) => time)),
    ratio: median(rounds.map(([first, second]) => second / first)),
  }
}

console.table({
  [`list of ${OBJECTS}`]: await compare(
    () => view.list(),
    (as) => view.list({ as }),
  ),
  get: await compare(
    () => view.get('setting-0'),
    (as) => view.get('setting-0', { as }),
  ),
})

await cache.close()
await cluster.close()
rmSync(directory, { recursive: true })
