// An axios error holds its config and the transport's request, with the token and the body. Interceptors and axios-retry
// resend that config, so its fields must stay readable. This module changes only what loggers print.
import { hideFromLogs } from '../../lib/hide-from-logs.ts'
import { fieldsOf, tryRead } from '../../lib/thrown.ts'
import { summarizeConfig } from '../../lib/without-credentials.ts'
import type { Config } from './attempt.ts'

const PRINTERS = ['toJSON', /* @__PURE__ */ Symbol.for('nodejs.util.inspect.custom')]
/** An unknown adapter makes axios refuse a summary. It lacks the query, so a DELETE would lose its selector. */
const NO_ADAPTER = 'none in a summary; resend the config itself'

/** Makes `JSON.stringify` and `util.inspect` print a summary of the config, whenever `isDue` returns a truthy value. */
export function summarizeInLogs(config: Config, isDue: () => unknown = () => true): void {
  const value = (): object => (isDue() ? { ...summarizeConfig(fieldsOf(config)), adapter: NO_ADAPTER } : config)
  for (const key of PRINTERS)
    Reflect.defineProperty(config, key, { value, enumerable: false, configurable: true, writable: true })
}

/** Hides the rest of a failed request. Node prints an uncaught error without asking for a summary, but skips getters. */
export function hideFailedRequest(config: Config, error: unknown): void {
  const summary = summarizeConfig(fieldsOf(config))
  // Any of these objects may be frozen.
  for (const [key, value] of Object.entries(config)) {
    if (value !== summary[key]) tryRead(() => hideFromLogs(config, key as keyof Config, true))
  }
  for (const owner of [error, fieldsOf(error).response]) {
    if (fieldsOf(owner).request) tryRead(() => hideFromLogs(owner as { request: unknown }, 'request'))
  }
}
