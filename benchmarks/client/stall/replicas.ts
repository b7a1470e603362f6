// Measures lists behind haproxy while the watch cache of one kube-apiserver of three is frozen.
//   pnpm oracle build && node --conditions=@freshread/source benchmarks/client/stall/replicas.ts
// It needs haproxy, and 22 ports from ORACLE_PORT on.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { FreshReadSession } from '@freshread/client'
import type { V1ConfigMapList } from '@kubernetes/client-node'
import { type Send, axiosSender, kubeClientSender } from '../../../packages/client/test/support/http-clients.ts'
import { readOptions } from '../../../scripts/options.ts'
import { axiosFor, connectTo } from '../../../test/consistency/restarts/clients.ts'
import { GATEWAY_URL, findProgram, startGateway } from '../../../test/consistency/restarts/gateways.ts'
import { RECOMMENDED } from '../../../test/consistency/wiring/recommended.ts'
import { RealServer, defaultPort } from '../../../test/support/real-server/real-server.ts'
import { adminToken } from '../../../test/support/real-server/users.ts'
import { quantile } from '../../statistics.ts'
import { COLLECTION } from './clients.ts'
import { poll } from './measure-pollers.ts'
import { etcdLists, etcdRequests, request } from './measure.ts'

const USERS = 60
const USER_INTERVAL_MS = 250
const TARGET = { url: GATEWAY_URL, token: adminToken }

/** `lateMs` delays all users but the first. */
const SCENES = {
  TCP: { kind: 'haproxy-tcp', lateMs: 0 },
  'TCP, after the first 504': { kind: 'haproxy-tcp', lateMs: 3000 },
  HTTP: { kind: 'haproxy-http', lateMs: 0 },
} as const

const CLIENTS: Readonly<Record<string, (session: FreshReadSession) => Send>> = {
  axios: (session) => axiosSender(axiosFor(TARGET, session)),
  'connect()': (session) => kubeClientSender(connectTo(TARGET, session)),
}

readOptions({})
if (!findProgram('haproxy')) throw new Error('haproxy was not found. Install it, or add it to PATH')
// Without RBAC, a server rejects anonymous requests, such as haproxy's health checks.
const authorization = 'RBAC'
const first = new RealServer({ authorization })
const others = [6, 12].map((offset) => new RealServer({ authorization, port: defaultPort + offset, etcdOf: first }))
const replicas = [first, ...others]
try {
  for (const replica of replicas) await replica.start()
  const urls = [first.secureBase, ...others.map(({ secureBase }) => secureBase)] as const
  const rows: object[] = []
  for (const [client, createSender] of Object.entries(CLIENTS)) {
    for (const [balancing, { kind, lateMs }] of Object.entries(SCENES)) {
      await using _ = {
        [Symbol.asyncDispose]: await startGateway({ kind, standby: 'round-robin' }, urls, first.certificate),
      }
      rows.push({ client, balancing, ...(await measure(createSender(new FreshReadSession(RECOMMENDED)), lateMs)) })
    }
  }
  console.table(rows)
} finally {
  for (const replica of replicas.toReversed()) await replica.stop()
}

async function measure(send: Send, lateMs: number): Promise<object> {
  const call = async (method: string, query: string, body?: object): Promise<unknown> => {
    const response = await send({ method, path: COLLECTION + query, body })
    return response.ok ? JSON.parse(await response.text()) : Promise.reject(response.native)
  }
  const client = {
    create: (name: string) => call('POST', '', { metadata: { name } }),
    list: () => call('GET', '?resourceVersion=0') as Promise<V1ConfigMapList>,
  }
  const stalled = await replicaThatServes(() => client.create(randomUUID()))
  const before = await etcdLists(stalled)
  await stalled.control('freeze', {})
  const polls = Array.from({ length: USERS }, (_, index) =>
    sleep(index === 0 ? 0 : lateMs + index * USER_INTERVAL_MS).then(() => poll(client, randomUUID())),
  )
  const lists = (await Promise.all(polls)).flatMap(({ list }) => list ?? [])
  const fromEtcd = (await etcdLists(stalled)) - before
  await stalled.control('thaw', {})
  await request(first.base + COLLECTION, 'DELETE')
  const times = lists.map(({ seconds }) => seconds)
  return {
    'median, s': quantile(times, 0.5).toFixed(2),
    'slowest, s': quantile(times, 1).toFixed(1),
    'over 1 s': times.filter((seconds) => seconds > 1).length,
    'etcd lists': fromEtcd,
    'stale or failed': USERS - lists.filter(({ value }) => value).length,
  }
}

/** With TCP balancing, this is the replica of the client's only open connection. */
async function replicaThatServes(create: () => Promise<unknown>): Promise<RealServer> {
  const before = await Promise.all(replicas.map(etcdRequests))
  await create()
  const after = await Promise.all(replicas.map(etcdRequests))
  return replicas.find((_, index) => after[index]!.get('create') !== before[index]!.get('create'))!
}
