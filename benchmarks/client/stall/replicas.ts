// Measures clients behind haproxy while the watch cache of one kube-apiserver of three is frozen.
//   pnpm oracle build && node --conditions=@freshread/source benchmarks/client/stall/replicas.ts [--only lone]
// `--only` is a regular expression for the scenes' titles. It needs haproxy, and 22 ports from ORACLE_PORT on.
import { readOptions } from '../../../scripts/options.ts'
import { findProgram, startGateway } from '../../../test/consistency/restarts/gateways.ts'
import { GATE_429 } from '../../../test/consistency/stalls/gate.ts'
import { RealServer, defaultPort } from '../../../test/support/real-server/real-server.ts'
import { COLLECTION } from './clients.ts'
import { etcdRequests, request } from './measure.ts'
import { SCENES, type Scene } from './replica-scenes.ts'

const { values } = readOptions({ options: { only: { type: 'string', default: '' } } })
const selected = SCENES.filter(({ title }) => new RegExp(values.only).test(title))
if (selected.length === 0) throw new Error(`--only must match one of: ${SCENES.map(({ title }) => title).join('; ')}`)
if (!findProgram('haproxy')) throw new Error('haproxy was not found. Install it, or add it to PATH')

for (const hasGate of [false, true]) {
  const scenes = selected.filter((scene) => Boolean(scene.hasGate) === hasGate)
  if (scenes.length > 0) await play(scenes, hasGate ? GATE_429 : {})
}

async function play(scenes: readonly Scene[], gates: Record<string, boolean>): Promise<void> {
  // Without RBAC, a server rejects anonymous requests, such as haproxy's health checks.
  const options = { authorization: 'RBAC', gates } as const
  const first = new RealServer(options)
  const others = [6, 12].map((offset) => new RealServer({ ...options, port: defaultPort + offset, etcdOf: first }))
  const replicas = [first, ...others]
  try {
    for (const replica of replicas) await replica.start()
    const urls = [first.secureBase, ...others.map(({ secureBase }) => secureBase)] as const
    for (const { title, kind = 'haproxy-tcp', measure } of scenes) {
      await using _ = {
        [Symbol.asyncDispose]: await startGateway({ kind, standby: 'round-robin' }, urls, first.certificate),
      }
      console.log(title, await measure((create) => freezeReplicaOf(replicas, create)))
      for (const replica of replicas) await replica.control('thaw', {})
      await request(first.base + COLLECTION, 'DELETE')
    }
  } finally {
    for (const replica of replicas.toReversed()) await replica.stop()
  }
}

/** With TCP balancing, the replica that serves `create` is that of the client's only open connection. */
async function freezeReplicaOf(replicas: readonly RealServer[], create: () => Promise<unknown>): Promise<RealServer> {
  const before = await Promise.all(replicas.map(etcdRequests))
  await create()
  const after = await Promise.all(replicas.map(etcdRequests))
  const replica = replicas.find((_, index) => after[index]!.get('create') !== before[index]!.get('create'))!
  await replica.control('freeze', {})
  return replica
}
