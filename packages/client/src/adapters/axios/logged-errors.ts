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
  printAs(config, () => (isDue() ? { ...summarizeConfig(fieldsOf(config)), adapter: NO_ADAPTER } : config))
}

/** Makes the transport's `request` of a response or error print as the summary of its config. */
export function summarizeRequest(config: Config, owner: unknown): void {
  const { request } = fieldsOf(owner)
  // A custom adapter can return any value, even the config itself.
  if (!request || typeof request !== 'object' || 'toJSON' in request) return
  printAs(request, () => summarizeConfig(fieldsOf(config)))
}

function printAs(target: object, value: () => object): void {
  for (const key of PRINTERS)
    Reflect.defineProperty(target, key, { value, enumerable: false, configurable: true, writable: true })
}

/** Hides the rest of a failed request. Node prints an uncaught error without asking for a summary, but skips getters. */
export function hideFailedRequest(config: Config, error: unknown): void {
  const summary = summarizeConfig(fieldsOf(config))
  summarizeInLogs(config)
  // Any of these objects may be frozen.
  for (const [key, { value, enumerable }] of Object.entries(Object.getOwnPropertyDescriptors(config))) {
    if (enumerable && value !== undefined && value !== summary[key])
      tryRead(() => hideFromLogs(config, key as keyof Config, true))
  }
  for (const owner of [error, fieldsOf(error).response]) {
    summarizeRequest(config, owner)
    if (fieldsOf(owner).request) tryRead(() => hideFromLogs(owner as { request: unknown }, 'request'))
  }
  if (config.redact) summarizeInJson(error)
}

/** With the option `redact`, an error's `toJSON` reads the config's fields instead of asking for its summary. */
function summarizeInJson(error: unknown): void {
  const { toJSON } = fieldsOf(Object.getPrototypeOf(Object(error)))
  if (typeof toJSON !== 'function') return
  function value(this: { config?: Config }): object {
    return { ...(toJSON as () => object).call(this), config: (fieldsOf(this.config).toJSON as () => object)?.() }
  }
  Reflect.defineProperty(error as object, 'toJSON', { value, enumerable: false, configurable: true, writable: true })
}
