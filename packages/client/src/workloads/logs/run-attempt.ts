/*
 * One attempt to read a run's log. Two things make that harder than one request:
 *
 * - A request can ask only for the "current" or "previous" log, and every restart changes what those mean. The attempt
 *   therefore opens the stream first, and then checks that it belongs to the intended run.
 * - The API server ends a response normally even if the node has cut it short. After the container exits, the attempt
 *   therefore compares the received lines with the node's last records. If that is inconclusive, the log counts as
 *   complete only once another request returns no new lines.
 */
import { KubeError } from '../../api/kube-error.ts'
import { containerStatusOf, mayRestart, startTimeOf } from '../status/container-status.ts'
import { parseLogLine } from './log-cursor.ts'
import type { RunAddress } from './container-runs.ts'
import type { RunLog } from './run-log.ts'
import type { ResponseEnd, RunOutput } from './run-output.ts'

export type Attempt =
  | { readonly kind: 'complete'; readonly lastRecord: string }
  | { readonly kind: 'ended'; readonly end: ResponseEnd }
  /**
   * The attempt read nothing. Either there were no new lines, or the log might belong to another run or pod. `error` is
   * set if the attempt could not determine whether the container has restarted.
   */
  | { readonly kind: 'unread'; readonly error?: Error }

/**
 * How much later than `finishedAt` a container's last log record can be. The record may be written after the exit, and
 * `finishedAt` is rounded down.
 */
const EXIT_MARGIN_MS = 2000

/** @param earlierRecord the last record of the preceding run, if that was read to its end */
export async function attemptRun(
  log: RunLog,
  output: RunOutput,
  address: RunAddress,
  earlierRecord: string | undefined,
): Promise<Attempt> {
  const { previous, isRunning } = address
  const { progress } = output
  const follow = isRunning && !output.needsTail && log.pod.workload !== 'deleted'
  const knownEnd = await output.confirmEnd(previous)
  if (knownEnd && !isRunning) return { kind: 'complete', lastRecord: knownEnd }
  if (!knownEnd && follow && (await output.hasUnchangedEnd())) return { kind: 'unread' }
  const tail = await output.findTail(address)
  const since = output.resume()
  const stream = tail ? undefined : log.request({ previous, follow, since, ...(knownEnd && { tailLines: 1 }) })
  try {
    await stream?.next()
    if (!(await log.pod.refresh()) || log.address?.previous !== previous) return { kind: 'unread' }
    log.context.logGrace.renew()
    log.context.lastError = undefined
    const restart = previous || knownEnd ? 'none' : await findUnreportedRestart(log, earlierRecord)
    if (restart === 'unclear') return { kind: 'unread', error: new Error('its previous log is empty or ends early') }
    if (restart === 'restarted') {
      await stream?.return(undefined)
      if (await output.confirmEnd(true)) return { kind: 'unread' }
      return { kind: 'ended', end: await output.consume(log.request({ previous: true, follow, since })) }
    }
    const end = await (tail ? output.consumeTail(tail) : output.consume(stream!, knownEnd))
    if (isRunning || output.isBehind) return { kind: 'ended', end }
    let lastRecord = tail?.isWhole ? tail.lines.at(-1) : await output.confirmEnd(previous)
    if (output.progress === progress) lastRecord ??= await output.confirmRepeatedEnd(previous)
    return lastRecord === undefined ? { kind: 'ended', end } : { kind: 'complete', lastRecord }
  } finally {
    await stream?.return(undefined)
  }
}

/**
 * Reads the container's previous log to detect a restart that the pod's status does not show yet. The status can lag,
 * especially after an outage.
 */
async function findUnreportedRestart(
  log: RunLog,
  earlierRecord: string | undefined,
): Promise<'none' | 'restarted' | 'unclear'> {
  const { pod, container, context } = log
  if (!mayRestart(pod.object, container)) return 'none'
  const status = containerStatusOf(pod.object, container)
  const readRecord = (): Promise<string | undefined> =>
    log.lastRecord({ previous: true, since: context.since }).catch((error: unknown) => {
      if (error instanceof KubeError && [400, 404].includes(error.code)) return undefined
      throw error
    })
  const record = await readRecord()
  if (record === undefined || record === earlierRecord) return 'none'
  const { timestamp, time } = parseLogLine(record)
  const earlierExit = status?.lastState?.terminated
  // An empty response is ambiguous: it was truncated, or the previous run logged nothing. `unclear` causes a retry.
  if (record === '') return earlierRecord || !earlierExit ? 'unclear' : 'none'
  // Text without a timestamp is either a kubelet error or a truncated response. If a second read returns the same text,
  // assume a kubelet error, because truncation rarely happens twice at the same byte.
  if (!timestamp) return record.endsWith('\n') || record === (await readRecord()) ? 'none' : 'unclear'
  if (time < startTimeOf(status)) return 'none'
  if (earlierRecord !== undefined) return timestamp === parseLogLine(earlierRecord).timestamp ? 'none' : 'restarted'
  return !earlierExit || time >= Date.parse(earlierExit.finishedAt ?? '') + EXIT_MARGIN_MS ? 'restarted' : 'none'
}
