import { onTestFinished, vi } from 'vitest'
import { WAIT_TIMEOUT_MS } from '../../../../test/support/time-limits.ts'
import { Controller, type KubeObject, type ObjectControllerOptions } from '../../src/index.ts'
import { type OperatorOptions, runOperator } from '../../src/node.ts'
import { type OperatorCluster, type Process, mapsOf } from './clusters/operator-cluster.ts'
import { freePort } from '../../../../test/support/net/listen.ts'

export type Context = Parameters<OperatorOptions['controllers']>[0]
export type Options = Partial<ObjectControllerOptions<KubeObject>>

/** A controller of the ConfigMaps in `default`. */
export const controllerOf = ({ kube, cache }: Context, options: Options = {}): Controller =>
  new Controller({ for: cache.of(mapsOf(kube)), reconcile: async () => {}, ...options })

/** Returns the `controllers` option of `runOperator`, with one ConfigMap controller. */
export const withOptions = (options: Options = {}): Pick<OperatorOptions, 'controllers'> => ({
  controllers: (context) => [controllerOf(context, options)],
})

export interface Replica {
  readonly process: Process
  /** `running`, `resolved`, or the error with which `runOperator` rejected. */
  outcome: unknown
  stop(): void
}

/** Starts `runOperator` with a client of its own. */
export function startReplica(
  cluster: OperatorCluster,
  options: Omit<OperatorOptions, 'name'>,
  process: Process = cluster.connect(),
): Replica {
  const stop = new AbortController()
  const replica: Replica = { process, outcome: 'running', stop: () => stop.abort() }
  runOperator({ name: 'op', client: process.kube, signal: stop.signal, ...options }).then(
    () => (replica.outcome = 'resolved'),
    (error: unknown) => (replica.outcome = error),
  )
  onTestFinished(async () => {
    stop.abort()
    for (let second = 0; second < 60 && replica.outcome === 'running'; second++) await cluster.clock.step(1000)
  })
  return replica
}

/** Starts a replica with a port. `get` requests one of its paths, and returns the status and the body. */
export async function serveReplica(
  cluster: OperatorCluster,
  options: Omit<OperatorOptions, 'name'>,
  process: Process = cluster.connect(),
): Promise<{ readonly replica: Replica; readonly get: (path: string) => Promise<string> }> {
  const port = await freePort()
  const replica = startReplica(cluster, { port, ...options }, process)
  const get = async (path: string): Promise<string> => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`)
    return `${response.status} ${await response.text()}`
  }
  await vi.waitFor(() => get('/healthz'), WAIT_TIMEOUT_MS)
  await cluster.clock.step(1000)
  return { replica, get }
}
