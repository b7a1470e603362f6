import { isError } from '@freshread/core/apiserver'
import { printSchedule, withFormatVersion, type Schedule } from '../control/schedule.ts'
import { drawTrace } from './drawing.ts'
import { HotLoopError } from './hot-loop.ts'
import type { ExploreOptions } from './options.ts'
import { NondeterminismError, type RunResult } from './scenario.ts'
import type { Check } from './trace.ts'

/** Finds the first request that differs between two fault-free runs. */
export async function explainNondeterminism(
  error: NondeterminismError,
  replay: (schedule: Schedule) => Promise<RunResult>,
): Promise<NondeterminismError> {
  const [once, again] = [await replay([]), await replay([])].map(({ requests }) =>
    requests.map(({ method, path, query, body }) => `${method} ${path}?${query} ${new TextDecoder().decode(body)}`),
  )
  const index = once!.findIndex((request, index) => request !== again![index])
  if (index < 0) return error
  return new NondeterminismError(`Request ${index + 1} was\n\n${once![index]}\n\nand then\n\n${again![index]}\n\n`)
}

/** Appends the schedule and the trace to the failed check's error. */
export async function report(
  options: ExploreOptions,
  schedule: Schedule,
  { failure, trace }: RunResult,
): Promise<unknown> {
  const { error, check } = failure!
  const text = printSchedule(schedule)
  await options.onFailure?.({
    check,
    schedule: text,
    trace: String(trace),
    story: String(trace),
    drawing: drawTrace(trace),
    error,
  })
  const added = [
    `\n\n${describeFailure(check, text, error)}:\n\n${String(trace)}`,
    `\n\nTo replay: schedules: { only: '${withFormatVersion(text)}', seed: ${options.schedules?.seed ?? 1} }\n`,
  ].join('')
  if (!isError(error)) return new Error(`${String(error)}${added}`, { cause: error })
  const { message, stack } = error
  error.message = message + added
  // Some test runners print the stack, which begins with the message as it was.
  if (stack !== undefined) error.stack = stack.replace(message, () => error.message)
  return error
}

/** Names the failed check and its schedule. */
export function describeFailure(check: Check, schedule: string, error: unknown): string {
  const runVerdict = error instanceof HotLoopError ? 'The program did not settle' : 'The `run` function threw'
  const verdict = check === 'run' ? runVerdict : `The \`${check}\` check failed`
  return `${verdict} ${schedule === '' ? 'with no faults injected' : `under the schedule '${schedule}'`}`
}
