// Checks that a write from a dead connection cannot arrive late and undo a newer write. Clients set each object to 1
// and then to 2, while the primary server's packets are dropped. Afterwards, no object may return to 1.
//
// The clients connect through NAT, as with kube-proxy, so their own kernel keeps retransmitting to the primary.
// `real.ts` runs this script in a network namespace.
import { execFileSync } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { FreshReadSession } from '@freshread/client'
import { type ConfigMap, connectTo } from './clients.ts'
import { Cluster, PORTS, USER } from './cluster.ts'
import { FRESHREAD } from './contenders.ts'
import { GATEWAY_URL } from './gateways.ts'
import { setUpNamespace } from './network-namespace.ts'
import type { Report } from './traffic.ts'
import { until } from './until.ts'

/** Longer than the client needs to declare a connection dead. */
const PARTITION_MS = 26_000
/** The time for the primary to store the requests that arrived late. */
const SETTLE_MS = 3000
const CLIENTS = 6
const OBJECTS_PER_CLIENT = 20

const nft = setUpNamespace()
const cluster = new Cluster()
const primaryPort = new URL(cluster.primary.secureBase).port
const standbyPort = new URL(cluster.standby.secureBase).port

// Stop the servers on exit, or they would outlive this process.
for (const event of ['SIGINT', 'SIGTERM', 'disconnect'])
  process.once(event, () => void cluster.stop().finally(() => process.exit(1)))
process.channel!.unref()
try {
  nft(`add table ip cluster
    add chain ip cluster service { type nat hook output priority -100; }
    add chain ip cluster partition { type filter hook input priority 0; }`)
  routeTo(primaryPort)
  await cluster.start()
  process.send!(await play())
} finally {
  await cluster.stop()
}

async function play(): Promise<Report[]> {
  const program = createProgram(FRESHREAD)
  await program.prepare()
  nft(
    `add rule ip cluster partition meta l4proto tcp ct original proto-dst ${PORTS.gateway} ct reply proto-src ${primaryPort} drop`,
  )
  routeTo(standbyPort)
  await Promise.all([program.write(), sleep(PARTITION_MS)])
  // Check the sockets too. The server may cancel a late write, so the stored objects do not always reveal the bug.
  const violations = isRetransmitting() ? ['a dead connection was closed without a reset'] : []
  nft('flush chain ip cluster partition')
  await until('the last retransmission', () => !isRetransmitting())
  await sleep(SETTLE_MS)
  const stored = await cluster.stored()
  await program.close()
  return [{ rows: [], violations }, program.report(stored)]
}

/** Routes new connections to this port. Open connections stay with their current replica. */
function routeTo(port: string): void {
  nft(`flush chain ip cluster service
    add rule ip cluster service tcp dport ${PORTS.gateway} dnat to 127.0.0.1:${port}`)
}

/** Whether a connection that a client has closed still has unacknowledged data. */
function isRetransmitting(): boolean {
  return execFileSync('ss', ['-Htn', 'state', 'fin-wait-1', `dport = :${PORTS.gateway}`]).length > 0
}

function createProgram(name: string) {
  const clients = Array.from({ length: CLIENTS }, () =>
    connectTo({ url: GATEWAY_URL, token: USER }, new FreshReadSession()),
  )
  const objects = Array.from({ length: CLIENTS * OBJECTS_PER_CLIENT }, (_, index) => {
    const maps = clients[index % CLIENTS]!.resource('v1', 'configmaps', { namespace: 'default' })
    const metadata = { name: `object-${index}` }
    const apply = (value: string) =>
      maps.apply(
        { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { value } },
        { fieldManager: 'partition', idempotent: true },
      )
    return { key: metadata.name, apply }
  })
  const written: string[] = []
  const failures: string[] = []
  return {
    prepare: () => Promise.all(objects.map(({ apply }) => apply('0'))),
    write: () =>
      Promise.all(
        objects.map(async ({ key, apply }) => {
          try {
            await apply('1')
            await apply('2')
            written.push(key)
          } catch (error) {
            failures.push(`${name}: a call failed: ${key}, ${String(error)}`)
          }
        }),
      ),
    close: () => Promise.all(clients.map((kube) => kube.close())),
    report(stored: readonly ConfigMap[]): Report {
      const values = new Map(stored.map(({ metadata, data }) => [metadata?.name, data?.['value']]))
      const undone = written.filter((key) => values.get(key) !== '2')
      return {
        rows: [{ name, objects: objects.length, failures: failures.length, undone: undone.length }],
        violations: [...failures, ...undone.map((key) => `${name}: an abandoned attempt undid a later write: ${key}`)],
      }
    },
  }
}
