import { onAbort } from '../lib/signal.ts'
import { connect } from '../node/connect.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import { guardLogger, redirectWarnings } from './logging.ts'
import { Operator } from './operator.ts'
import { type OperatorOptions, type WebhookOperatorOptions, resolveOperatorSettings } from './options.ts'

const SIGNALS = ['SIGINT', 'SIGTERM'] as const

/**
 * Serves webhooks over TLS, with or without controllers.
 *
 * @example
 * ```ts
 * await runOperator({ name: 'policies', port: 8080, webhooks: [requireTeam] })
 * ```
 */
export function runOperator(options: WebhookOperatorOptions): Promise<void>
/**
 * Runs controllers in production: it connects, elects a leader, serves probes and metrics, and shuts down gracefully.
 * A new leader's first reconcile sees its predecessor's writes.
 *
 * On SIGINT, SIGTERM or `signal`, it lets running reconciles finish, writes their Events, releases the Lease and
 * resolves. A second SIGINT or SIGTERM ends the process at once.
 *
 * @throws with the code `ERR_LEADERSHIP_LOST` if the Lease is lost, a TimeoutError if a source does not sync in time,
 * an Error if a reconcile ignores its signal, or the error of `onLeader`. Let the process exit then
 * @example
 * ```ts
 * await runOperator({
 *   name: 'websites',
 *   port: 8080,
 *   controllers: ({ kube, cache }) => [websiteController(kube, cache)],
 * })
 * ```
 */
export function runOperator(options: OperatorOptions): Promise<void>
export async function runOperator(options: OperatorOptions | WebhookOperatorOptions): Promise<void> {
  const settings = resolveOperatorSettings(options)
  const session = settings.client?.session ?? new FreshReadSession()
  const logger = settings.logger && guardLogger(settings.logger, session.options.warn)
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
    await operator.run()
  } finally {
    removeHandlers()
    removeAbortListener()
  }
}
