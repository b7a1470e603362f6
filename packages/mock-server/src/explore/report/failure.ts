import { isError } from '@freshread/core/apiserver'
import { printSchedule, withFormatVersion, type Schedule } from '../../control/faults/schedule.ts'
import { drawTrace } from './drawing.ts'
import { HotLoopError } from '../search/hot-loop.ts'
import type { ExploreOptions } from '../options.ts'
import type { RunResult } from '../scenario.ts'
import type { Check } from './trace.ts'

/** Calls `onFailure`, and returns the failed check's error with the schedule and the trace appended to its message. */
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
    drawing: drawTrace(trace),
    error,
  })
  const added = [
    `\n\n${describeFailure(check, text, error)}:\n\n${String(trace)}`,
    `\n\nTo replay: schedules: { only: ${quote(withFormatVersion(text))}, seed: ${options.schedules?.seed ?? 1} }\n`,
  ].join('')
  return isError(error) && appendToMessage(error, added)
    ? error
    : new Error(`${describeThrown(error)}${added}`, { cause: error })
}

/** Converts any thrown value to a string. An object without its own string form is shown as JSON. */
export function describeThrown(thrown: unknown): string {
  try {
    const { toString } = Object(thrown) as object
    const isPlain = toString === undefined || String(thrown) === '[object Object]'
    return isPlain ? JSON.stringify(thrown) : String(thrown)
  } catch {
    return Object.prototype.toString.call(thrown)
  }
}

/** Returns false if the error is frozen. */
function appendToMessage(error: Error, added: string): boolean {
  const { message, stack } = error
  // An assignment fails if the property has only a getter, like the message of a DOMException.
  const set = (name: string, value: string): boolean =>
    Reflect.set(error, name, value) ||
    Reflect.defineProperty(error, name, { value, writable: true, configurable: true })
  if (!set('message', message + added)) return false
  // Update the stack too. Some test runners print only the stack, which still contains the original message.
  if (stack !== undefined)
    set(
      'stack',
      stack.replace(message, () => error.message),
    )
  return true
}

/** Quotes text as a JavaScript string literal. Escaping is needed because an actor's name can contain quotes. */
function quote(text: string): string {
  return `'${text.replaceAll(/['\\]/g, '\\$&')}'`
}

/** Returns a sentence that says which check failed, and under which schedule. */
export function describeFailure(check: Check, schedule: string, error: unknown): string {
  const runVerdict = error instanceof HotLoopError ? 'The program did not settle' : 'The `run` function threw'
  const verdict = check === 'run' ? runVerdict : `The \`${check}\` check failed`
  return `${verdict} ${schedule === '' ? 'with no faults injected' : `under the schedule '${schedule}'`}`
}
