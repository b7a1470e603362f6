// `operator/` runs controllers and webhooks as one replica of an operator. `runOperator`, in this file, validates its
// options (`options.ts`), connects, and handles the process's signals. Read `Operator.run` in `operator.ts` next. It
// has these steps:
//
// 1. It opens the port for webhooks (`webhook-server.ts`), and the port for probes and metrics (`probe-server.ts`).
// 2. It starts the controllers, and waits until their sources have loaded. A standby does this too.
// 3. It competes for the Lease (`leadership.ts`, `elections.ts`). With shards, `shards.ts` divides them among replicas.
// 4. While it holds a Lease, `workload.ts` lets the controllers reconcile that Lease's keys.
// 5. On shutdown, it lets the running reconciles finish, releases its Leases, and closes the ports.
//
// The queue and the election protocol are in `controller/`.
import { showingCaller } from '../lib/caller-stack.ts'
import { onAbort } from '../lib/signal.ts'
import { connect } from '../node/connect.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import { guardLogger, redirectWarnings } from './logging.ts'
import { Operator } from './operator.ts'
import { type OperatorOptions, resolveOperatorSettings } from './options.ts'

const SIGNALS = ['SIGINT', 'SIGTERM'] as const

/**
 * Runs controllers in production: it connects, elects a leader, serves webhooks, probes and metrics, and shuts down
 * gracefully.
 *
 * Every replica loads its sources, so a missing permission shows at once instead of at the next failover. A new leader
 * catches up with one list of metadata for each informer. Its first reconcile sees its predecessor's writes through
 * its sources, other views of the same session, and live reads.
 *
 * A new leader also reconciles the objects that were deleted while it was a standby, and remembers at least the last
 * 10,000 of them. `reconcileMissing` may therefore run again for an object that its predecessor has handled.
 *
 * At start-up, it reads the CRD of each defined resource that its webhooks or its client use, if it may. It warns of a
 * version that is still stored, but that the definition lacks.
 *
 * On SIGINT, SIGTERM or `signal`, it starts no further reconcile and lets the running ones finish. It then writes their
 * Events for up to five seconds, releases the Lease and resolves. A second SIGINT or SIGTERM ends the process at once.
 *
 * | Failure | Error |
 * |---|---|
 * | The Lease is lost. Running reconciles are aborted at once | The code is `ERR_LEADERSHIP_LOST`. The message includes the last failed request |
 * | A source does not load, or its watch does not open, within `syncTimeoutMs` | A `TimeoutError`. After a 403, it names the missing verb and resource |
 * | `onLeader` throws | Its error |
 * | The server keeps refusing the requests for the Lease | The message names the missing verb |
 * | A reconcile is still running two seconds after the shutdown aborted it | The message names the key. The Lease is left to expire, so that the next leader does not overlap with that reconcile |
 * | A port cannot be opened, or the webhooks have no valid certificate at the start | The message names the port or the file |
 *
 * @throws for each of these failures. Let the process exit then
 * @example
 * ```ts
 * await runOperator({
 *   name: 'websites',
 *   port: 8080,
 *   controllers: ({ kube, cache }) => [websiteController(kube, cache)],
 * })
 * ```
 */
export async function runOperator(options: OperatorOptions): Promise<void> {
  const settings = resolveOperatorSettings(options)
  const session = settings.client?.session ?? new FreshReadSession()
  const logger = settings.logger && guardLogger(settings.logger, session)
  const restoreWarnings = logger && redirectWarnings(session, logger)
  try {
    logger?.info({ operator: settings.name, shards: settings.shards }, 'Starting the operator')
    await runUntilSignal(
      new Operator({ ...settings, logger }, settings.client ?? connect({ session })),
      settings.signal,
    )
    logger?.info({}, 'The operator has stopped')
  } catch (error) {
    logger?.error({ err: error }, 'The operator has failed')
    throw error
  } finally {
    restoreWarnings?.()
  }
}

async function runUntilSignal(operator: Operator, signal: AbortSignal | undefined): Promise<void> {
  const removeHandlers = (): void => {
    for (const name of SIGNALS) process.off(name, onSignal)
  }
  const onSignal = (): void => {
    removeHandlers()
    operator.stop()
  }
  for (const name of SIGNALS) process.on(name, onSignal)
  const removeAbortListener = onAbort(signal, () => operator.stop())
  try {
    await showingCaller(operator.run(), signal)
  } finally {
    removeHandlers()
    removeAbortListener()
  }
}
