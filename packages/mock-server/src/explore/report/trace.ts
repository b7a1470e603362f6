import type { Fate } from '../../control/faults/fate.ts'
import type { JournalEntry } from '../../control/journal/journal.ts'
import { firstValue, parseQuery } from '../../apiserver/wire/query.ts'
import { escapeControls } from '../../lib/terminal.ts'
import type { KubeRequest } from '../../apiserver/wire/message.ts'
import type { RequestInfo } from '../../apiserver/wire/request-info.ts'

/** The option of `explore` whose callback threw. A hot loop is reported as `run`. */
export type Check = 'run' | 'always' | 'eventually'

/** One line of a trace: a request, a log message, or a scheduled action such as a fault. */
export interface Line {
  /** The number of the request that this line belongs to, if any. */
  readonly request: number | undefined
  /** Milliseconds since the run began. */
  readonly time: number
  readonly text: string
  /** A summary of the response. */
  readonly response?: string
  /** The storage's revision when the line was recorded. */
  readonly revision: number
  /** The resourceVersion that the response returned. It is lower than `revision` after a stale read. */
  readonly shown?: number | undefined
  /** Whether the line is a successful Lease read or update without a fault. A series of such lines is collapsed. */
  readonly isRenewal?: boolean
}

/** The human-readable log of a run, which a failure report shows. */
export class Trace {
  readonly lines: Line[] = []

  /** Keeps the first `length` lines, and replaces the rest with one line that says how many requests were omitted. */
  truncate(length: number): void {
    const requests = this.lines.splice(length).filter(({ response }) => response !== undefined).length
    const { time, revision } = this.lines.at(-1)!
    this.lines.push({
      request: undefined,
      time,
      revision,
      text: `${requests.toLocaleString('en-US')} more requests follow`,
    })
  }

  /** The lines, with each series of Lease renewals reduced to its first request and a count. */
  folded(): Line[] {
    const groups: Line[][] = []
    for (const line of this.lines) {
      const group = groups.at(-1)
      if (line.isRenewal && group?.[0]!.isRenewal) group.push(line)
      else groups.push([line])
    }
    return groups.flatMap((group) => {
      if (group.length < 3) return group
      const { time, revision } = group.at(-1)!
      return [
        group[0]!,
        { request: undefined, time, revision, text: `${group.length - 1} more Lease requests succeed` },
      ]
    })
  }

  toString(): string {
    const rows = this.folded().map(({ request, time, text, response = '' }) => [
      request === undefined ? '' : String(request),
      `${(time / 1000).toFixed(1)} s`,
      escapeControls(text),
      response,
    ])
    // Compute the width of the text column from requests only, so that long log messages do not push the responses right.
    const requests = rows.filter((row) => row[3] !== '')
    const widths = [rows, rows, requests].map((some, column) => Math.max(0, ...some.map((row) => row[column]!.length)))
    return rows
      .map(([request, time, text, response]) =>
        `${request!.padStart(widths[0]!)}  ${time!.padStart(widths[1]!)}  ${text!.padEnd(widths[2]!)}  ${response}`.trimEnd(),
      )
      .join('\n')
  }
}

/** Returns a label such as `GET pods/web-0` or `LIST pods at 0`. */
export function describeRequest({ method, path, query }: KubeRequest, info: RequestInfo): string {
  const { verb, resource, subresource, name, namespace } = info
  if (!info.isResourceRequest) return `${method} ${path}`
  const resourceVersion = firstValue(parseQuery(query), 'resourceVersion') ?? ''
  const what = [resource, name, subresource].filter((part) => part !== '').join('/')
  const where = namespace === '' || namespace === 'default' ? '' : ` in ${namespace}`
  return `${verb.toUpperCase()} ${what}${where}${resourceVersion === '' ? '' : ` at ${resourceVersion}`}`
}

/** Returns a summary such as `200, from the cache as of 52, the storage is at 53`. */
export function describeResponse(entry: JournalEntry, revision: number): string {
  const { status, reason, source, givenResourceVersion, waitedMs } = entry
  const parts = [reason === undefined ? String(status) : `${status} ${reason}`]
  const behind = givenResourceVersion === undefined ? 0 : revision - Number(givenResourceVersion)
  if (source === 'cache' && behind > 0)
    parts.push(`from the cache as of ${givenResourceVersion}, the storage is at ${revision}`)
  if (waitedMs !== undefined && waitedMs > 0) parts.push(`after ${(waitedMs / 1000).toFixed(1)} s`)
  return parts.join(', ')
}

/**
 * Adds a request's fate to the summary of its response, as in `201, stored, but the caller got 504`.
 *
 * @param summary the server's response, or the substitute if the server has not handled the request
 */
export function describeFate({ effect, reply, delayMs = 0 }: Fate, summary: string, hasWritten: boolean): string {
  if (reply === 'response') return delayMs > 0 ? `${summary}, response delayed` : summary
  const received = typeof reply === 'object' ? String(reply.status) : 'no response'
  if (effect === 'none') return received
  if (effect === 'later') return `still in flight, but the caller got ${received}`
  if (reply === 'broken') return `${summary}, response lost`
  return `${summary}${hasWritten ? ', stored' : ''}, but the caller got ${received}`
}
