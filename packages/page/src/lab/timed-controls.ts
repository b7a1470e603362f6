import { systemClock } from '@freshread/core'
import { pause } from '@freshread/core/apiserver'
import type { LabServer } from './lab-server.ts'

/** One line of the timed controls. */
export interface Step {
  readonly line: string
  readonly at: number
  readonly isReplica: boolean
  readonly operation: string
}

/** Parses the timed controls, and sorts them by time. */
export function stepsOf(text: string): Step[] {
  const steps = text.split('\n').flatMap((line) => {
    if (line.trim() === '') return []
    const [, seconds, replica, operation] = /^\s*(\d+(?:\.\d+)?)\s+(replica\s+)?(\S+)\s*$/.exec(line) ?? []
    if (operation === undefined)
      throw new SyntaxError(`“${line.trim()}”: expected seconds and a control route, such as 2 thaw`)
    return { line: line.trim(), at: Number(seconds) * 1000, isReplica: replica !== undefined, operation }
  })
  return steps.toSorted((one, other) => one.at - other.at)
}

/** Settles when all controls up to a time have run. Rejects if the server refuses one of them. */
export type Until = (seconds: number) => Promise<void>

/** Runs the timed controls. Once `ended` aborts, the remaining ones run at once, so that a mistake in them still shows. */
export function play(server: LabServer, steps: readonly Step[], ended: AbortSignal): Until {
  const start = performance.now()
  let snapshot = ''
  const runStep = async ({ line, operation, isReplica }: Step): Promise<void> => {
    const route = operation === 'restore' ? `restore?snapshot=${snapshot}` : operation
    const response = await server.fetch(`/_freshread/${route}`, { method: 'POST' }, isReplica)
    if (!response.ok) throw new Error(`“${line}”: ${(await response.text()).trim()}`)
    if (operation === 'snapshot') snapshot = ((await response.json()) as { snapshot: string }).snapshot
  }
  let last = Promise.resolve()
  const scheduled = steps.map((step) => {
    last = last.then(() => pause(systemClock, step.at - (performance.now() - start), ended)).then(() => runStep(step))
    return { at: step.at, done: last }
  })
  return async (seconds) => scheduled.findLast(({ at }) => at <= seconds * 1000)?.done
}
