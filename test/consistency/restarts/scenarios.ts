// The interruptions of `pnpm suite restarts --real`.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Target } from './clients.ts'
import type { Cluster } from './cluster.ts'
import type { Gateway } from './gateways.ts'
import { prepareApply } from './interrupted-apply.ts'
import { timeFailures } from './long-outage.ts'
import { watchResumption } from './resumption.ts'
import type { Report, Traffic } from './traffic.ts'
import { until } from './until.ts'
import { installWebhook } from './webhook.ts'
import type { Operation } from './workload.ts'

interface Stage {
  readonly cluster: Cluster
  readonly target: Target
  readonly traffic: Traffic
  /** Sends the traffic, and calls `interrupt` once it is flowing. Resolves when both have ended. */
  readonly during: (interrupt: () => Promise<void>) => Promise<void>
}

export interface Scenario {
  /** The gateway in front of the servers. By default, the clients connect directly to the primary. */
  readonly gateway?: Gateway
  /** The operations that the clients perform. Default: all of them. */
  readonly operations?: readonly Operation[]
  /** The period over which the calls are started. Without it, the scenario sends its own calls. */
  readonly durationMs?: number
  /** Writes that begin within this time after an interruption starts may fail. Default: about two seconds. */
  readonly noticeMs?: number
  /** Runs the scenario, and must leave both replicas ready. May return reports to add to the traffic's report. */
  play(stage: Stage): Promise<readonly Report[] | void>
}

const HANG_MS = 15_000

export const SCENARIOS: Readonly<Record<string, Scenario>> = {
  graceful: {
    durationMs: 20_000,
    play: ({ cluster, traffic, during }) =>
      during(() => {
        traffic.markInterruption()
        return cluster.primary.restart()
      }),
  },
  kill: {
    durationMs: 30_000,
    play: async (stage) =>
      restartAndMeasure(stage, { signal: 'SIGKILL', downMs: 10_000 }, [
        await watchResumption(stage.cluster, stage.target),
      ]),
  },
  rolling: {
    gateway: { kind: 'balancer', standby: 'round-robin' },
    durationMs: 25_000,
    play: ({ cluster, traffic, during }) =>
      during(async () => {
        for (const replica of [cluster.primary, cluster.standby]) {
          traffic.markInterruption()
          await replica.restart()
        }
      }),
  },
  nginx: {
    gateway: { kind: 'nginx' },
    durationMs: 25_000,
    play: async (stage) =>
      restartAndMeasure(stage, { downMs: 3000 }, [
        await watchResumption(stage.cluster, stage.target),
        await prepareApply(stage.cluster, stage.target),
      ]),
  },
  // With the standby as a backup, all of a client's connections start on the replica that will fail.
  'hang-haproxy-tcp': hang({ kind: 'haproxy-tcp', standby: 'backup' }),
  'hang-haproxy-http': hang({ kind: 'haproxy-http', standby: 'backup' }),
  // The healthy replica responds to the client's probes, so the client keeps sending writes. Some reach the hung
  // replica, so writes may fail throughout the hang. The manual states this limit.
  'hang-round-robin': { ...hang({ kind: 'haproxy-http', standby: 'round-robin' }), noticeMs: HANG_MS },
  etcd: {
    durationMs: 50_000,
    play: ({ cluster, traffic, during }) =>
      during(async () => {
        cluster.pause('etcd')
        traffic.markInterruption()
        await sleep(45_000)
        cluster.resume()
      }),
  },
  webhook: {
    durationMs: 15_000,
    async play({ cluster, during }) {
      const webhook = await installWebhook(cluster)
      // While the webhook is down, the server rejects writes without storing them, so they are all safe to retry. Every
      // call must therefore succeed. Do not call `markInterruption()`, which would allow some to fail.
      await during(() => webhook.goDown(8000))
      await webhook.remove()
    },
  },
  'long-outage': { play: async ({ cluster, target }) => [await timeFailures(cluster, target)] },
  'in-flight-nginx': killInFlight('nginx'),
  'in-flight-haproxy-tcp': killInFlight('haproxy-tcp'),
  'in-flight-haproxy-http': killInFlight('haproxy-http'),
}

/** Restarts the primary, and starts the measurements while it is down. */
async function restartAndMeasure(
  { cluster, traffic, during }: Stage,
  options: { readonly signal?: NodeJS.Signals; readonly downMs: number },
  measurements: readonly (() => Promise<Report>)[],
): Promise<Report[]> {
  const stopped = Promise.withResolvers<void>()
  const [reports] = await Promise.all([
    stopped.promise.then(() => Promise.all(measurements.map((measure) => measure()))),
    during(() => {
      traffic.markInterruption()
      return cluster.primary.restart({ ...options, onStopped: stopped.resolve })
    }),
  ])
  return reports
}

/** The primary hangs until a liveness probe would kill it. The programs only write. */
function hang(gateway: Gateway): Scenario {
  return {
    gateway,
    operations: ['create'],
    durationMs: 20_000,
    play: ({ cluster, traffic, during }) =>
      during(async () => {
        cluster.pause('primary')
        traffic.markInterruption()
        await sleep(HANG_MS)
        await cluster.primary.restart({ signal: 'SIGKILL', onStopped: () => cluster.resume() })
      }),
  }
}

/** The primary is killed after it has stored writes of every contender, and before it has responded to them. */
function killInFlight(kind: Gateway['kind']): Scenario {
  return {
    gateway: { kind, standby: 'backup' },
    durationMs: 15_000,
    play: ({ cluster, traffic, during }) =>
      during(async () => {
        // Each increment starts with a GET, which would hang once etcd's responses are dropped. Let some GETs finish
        // first, and hold their writes back until the responses are being dropped.
        await traffic.collectWrites(1200)
        cluster.dropEtcdResponses()
        traffic.markInterruption()
        await until('stored writes in flight', async () => traffic.hasStoredWritesInFlight(await cluster.stored()))
        await cluster.primary.restart({ signal: 'SIGKILL', onStopped: () => cluster.reconnectEtcd() })
      }),
  }
}
