import { escapeControls, printError } from '../../lib/terminal.ts'
import { NO_RESPONSE } from '../faults/lost-response.ts'

/** The fields of a journal entry that are printed. */
interface PrintedEntry {
  readonly id: number
  readonly method: string
  readonly url: string
  readonly status: number
  readonly reason: string | undefined
  readonly source: string | undefined
  readonly givenResourceVersion: string | undefined
  readonly waitedMs: number | undefined
  readonly stale?: boolean
}

const effects = new WeakMap<PrintedEntry, string>()

/** Adds the server's own status for an injected effect to the printed entry, as in `handled twice: 201 then 409`. */
export function noteEffect(entry: PrintedEntry, effect: string, status: number): void {
  const earlier = effects.get(entry)
  effects.set(entry, earlier === undefined ? `handled ${effect}: ${status}` : `${earlier} then ${status}`)
}

/** Returns a line such as `#3 GET /api/v1/pods?resourceVersion=0 -> 200 (from cache, resourceVersion 52, STALE)`. */
function formatEntry(entry: PrintedEntry): string {
  const { id, method, url, status, reason, source, givenResourceVersion, waitedMs, stale } = entry
  const received = reason === NO_RESPONSE ? 'no response' : `${status} ${reason ?? ''}`.trim()
  const outcome = status === 0 ? 'pending' : received
  const details = [
    source && `from ${source}`,
    givenResourceVersion && `resourceVersion ${givenResourceVersion}`,
    waitedMs && `waited ${Math.round(waitedMs)} ms`,
    stale && 'STALE',
    effects.get(entry),
  ].filter(Boolean)
  return escapeControls(`#${id} ${method} ${url} -> ${outcome}${details.length > 0 ? ` (${details.join(', ')})` : ''}`)
}

/** The last `count` entries, one per line. */
export function formatEntries(entries: readonly PrintedEntry[], count: number = 20): string {
  const omitted = Math.max(0, entries.length - count)
  const lines = entries.slice(omitted).map(formatEntry)
  return [...(omitted > 0 ? [`(${omitted} earlier not shown)`] : []), ...lines].map((line) => `  ${line}`).join('\n')
}

/**
 * Returns a function that logs each request, or `undefined` if debugging is off. If the `debug` option is not set, the
 * environment variable `FRESHREAD_DEBUG` decides.
 */
export function requestLogger(debug: boolean | undefined): ((entry: PrintedEntry) => void) | undefined {
  const isOn = debug ?? !['', '0', 'false'].includes(globalThis.process?.env?.['FRESHREAD_DEBUG'] ?? '')
  return isOn ? (entry) => printError(`[freshread] ${formatEntry(entry)}`) : undefined
}
