import type { JournalEntry } from '../control/journal.ts'
import { firstValue, parseQuery } from '../apiserver/endpoints/wire/query.ts'
import type { KubeRequest } from '../apiserver/endpoints/wire/message.ts'
import type { RequestInfo } from '../apiserver/endpoints/wire/request-info.ts'

/** What can find a fault: the code itself, or one of the checks. */
export type Check = 'run' | 'always' | 'eventually'

/** One line of what happened in a run. */
export interface Line {
  /** The number of the request; `undefined` for what is none. */
  readonly request: number | undefined
  /** Milliseconds since the run began. */
  readonly time: number
  readonly text: string
  /** What the code got, and from where. */
  readonly answer?: string
  /** The storage's revision then, and the one that was shown to the code where that is another. */
  readonly revision: number
  readonly shown?: number | undefined
}

/** What happened in a run, as people read it. */
export class Story {
  readonly lines: Line[] = []

  /** Tells it with times and requests in columns. */
  toString(): string {
    const rows = this.lines.map(({ request, time, text, answer = '' }) => [
      request === undefined ? '' : String(request),
      `${(time / 1000).toFixed(1)} s`,
      text,
      answer,
    ])
    const widths = [0, 1, 2].map((column) => Math.max(...rows.map((row) => row[column]!.length)))
    return rows
      .map(([request, time, text, answer]) =>
        `${request!.padStart(widths[0]!)}  ${time!.padStart(widths[1]!)}  ${text!.padEnd(widths[2]!)}  ${answer}`.trimEnd(),
      )
      .join('\n')
  }
}

/** How a request is told: `GET pods/web-0`, `LIST pods at 0`. */
export function tellRequest({ method, path, query }: KubeRequest, info: RequestInfo): string {
  const { verb, resource, subresource, name, namespace } = info
  if (!info.isResourceRequest) return `${method} ${path}`
  const resourceVersion = firstValue(parseQuery(query), 'resourceVersion') ?? ''
  const what = [resource, name, subresource].filter((part) => part !== '').join('/')
  const where = namespace === '' || namespace === 'default' ? '' : ` in ${namespace}`
  return `${verb.toUpperCase()} ${what}${where}${resourceVersion === '' ? '' : ` at ${resourceVersion}`}`
}

/** How an answer is told: `200, from the cache as of 52, 2 writes ago`. */
export function tellAnswer(entry: JournalEntry, revision: number): string {
  const { status, reason, source, givenResourceVersion, waitedMs } = entry
  const parts = [reason === undefined ? String(status) : `${status} ${reason}`]
  const behind = givenResourceVersion === undefined ? 0 : revision - Number(givenResourceVersion)
  if (source === 'cache' && behind > 0)
    parts.push(`from the cache as of ${givenResourceVersion}, the storage is at ${revision}`)
  if (waitedMs !== undefined && waitedMs > 0) parts.push(`after ${(waitedMs / 1000).toFixed(1)} s`)
  return parts.join(', ')
}

/** How a failure is told: `always does not hold under the schedule '2 stale'`. */
export function tellVerdict(check: Check, schedule: string): string {
  const verdict = check === 'run' ? 'run throws' : `${check} does not hold`
  return `${verdict} ${schedule === '' ? 'though nothing happens' : `under the schedule '${schedule}'`}`
}
