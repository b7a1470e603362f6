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
import { FreshReadSession } from '../session/index.ts'
import { guardLogger, redirectWarnings } from './logging.ts'
import { Operator } from './operator.ts'
import { type OperatorOptions, resolveOperatorSettings } from './options.ts'

const SIGNALS = ['SIGINT', 'SIGTERM'] as const

type WebhookOperatorOptions = Omit<OperatorOptions, 'controllers'> & {
  readonly controllers?: undefined
  readonly webhooks: NonNullable<OperatorOptions['webhooks']>
}

// A plain overload would break wrappers and spies of the type `typeof runOperator`, which rely on `controllers`. They see
// the type parameter's constraint, whereas a call gets its default. That needs the same parameter in both overloads.
type OptionsOf = Record<string, OperatorOptions> & { readonly webhooks: WebhookOperatorOptions }

/**
 * Runs controllers in production: it connects, elects a leader, serves webhooks, probes and metrics, and shuts down
 * gracefully.
 *
 * @example
 * ```ts
 * await runOperator({
 *   name: 'websites',
 *   port: 8080,
 *   controllers: ({ kube, cache }) => [websiteController(kube, cache)],
 * })
 * ```
 * @remarks
 * On SIGINT, SIGTERM or `signal`, it starts no further reconcile and lets the running ones finish. It then writes their
 * Events for up to five seconds, releases the Lease and resolves. A second SIGINT or SIGTERM ends the process at once.
 *
 * @throws if it cannot start or continue, such as when it loses the Lease. Let the process exit then
 * @see {@link OperatorOptions} for the start-up, failovers and each error
 */
export function runOperator<Kind extends string = 'webhooks'>(options: OperatorOptions | OptionsOf[Kind]): Promise<void>
/** Runs controllers in production. */
export function runOperator<_Kind extends string = 'webhooks'>(options: OperatorOptions): Promise<void>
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
