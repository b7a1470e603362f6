// Fixed sequences of steps that random generation would almost never produce. The objects, views and servers that they
// use are still random.
import type { Target } from './objects.ts'
import type { CallerName, ReadStep, Step, WriteStep } from './step.ts'

export interface SequenceChoices {
  readonly target: Target
  readonly selected: boolean
  readonly replica: number
  readonly server: number
  readonly selection: number
  readonly lagMs: number
  readonly namespaceLagMs: number
}

export type Sequence = (choices: SequenceChoices) => Step[]

/**
 * A user lists on a replica that started after a deletion, and then on a lagging replica that still has the object. The
 * first replica never saw the DELETED event, so the user's token cannot name the object. The lagging replica must
 * detect that it is stale from the object count in the token.
 */
export const deletionBeforeLoad: Sequence = (choices) => {
  const { server, lagMs } = choices
  const list = listBy('alice', { ...choices, selection: 0 })
  return [
    ...lagOnly(server, lagMs),
    list,
    wait(lagMs),
    writeBy('outsider', 'delete', choices),
    { do: 'next request', delivery: { replica: 1 - server } },
    { ...list, onNewReplica: true },
    wait(10),
    list,
  ]
}

/** Another client changes a label while one watch lags, so the object may leave one view before it enters the next. */
export const moveBetweenViews: Sequence = (choices) => {
  const { server, lagMs, replica, selection } = choices
  const lists = [0, 1, 2].map((offset) => listBy(serviceOf(replica), { ...choices, selection: selection + offset }))
  const relabel = (selected: boolean): Step => writeBy('outsider', 'relabel', { ...choices, selected })
  return [
    ...lagOnly(server, lagMs),
    relabel(!choices.selected),
    wait(lagMs),
    ...lists,
    relabel(choices.selected),
    wait(10),
    ...lists,
    ...lists,
  ]
}

/**
 * The session changes an object's label so that it stops matching a selector. The watch lags, and has not yet delivered
 * the version that matched. The session then calls its informer's `waitForSession()`.
 */
export const overtakenEvent: Sequence = (choices) => {
  const { lagMs, selected } = choices
  return [
    ...[0, 1].map((server): Step => ({ do: 'lag', server, ms: lagMs })),
    writeBy('outsider', 'relabel', choices),
    writeBy('service 0', 'relabel', { ...choices, selected: !selected }),
    { ...listBy('service 0', { ...choices, replica: 0 }), do: 'wait for session' },
  ]
}

/**
 * A user reads twice with the same token, which records a change that has no resourceVersion. The first read may send a
 * GET to confirm the change, but the second must not.
 */
export const repeatedToken: Sequence = (choices) => {
  const how = choices.selected ? 'conflict' : 'delete collection'
  const write: Step = { ...writeBy('bob', how, choices), mustSucceed: false }
  const get: Step = { ...listBy('bob', choices), do: 'cached get', keepsToken: true }
  return [write, wait(choices.lagMs), get, wait(2 * choices.lagMs), get]
}

/**
 * The controller's session creates an object, another client deletes it, and a reload hides both events. These steps
 * must come last, because any later change to the object would also trigger a reconcile.
 */
export const shortLivedObject: Sequence = (choices) => {
  const onBoth = (fault: 'thaw' | 'freeze' | 'restart'): Step[] => [0, 1].map((server) => ({ do: fault, server }))
  const remove = writeBy('outsider', 'delete', choices)
  return [
    ...onBoth('thaw'),
    ...lagOnly(0, 0),
    { ...writeBy('outsider', 'remove finalizers', choices), mustSucceed: false },
    { ...remove, mustSucceed: false },
    wait(10_000),
    ...onBoth('freeze'),
    writeBy('service 1', 'create', choices),
    wait(10),
    remove,
    wait(10),
    ...onBoth('restart'),
  ]
}

export function serviceOf(replica: number): CallerName {
  return replica === 0 ? 'service 0' : 'service 1'
}

export function wait(ms: number): Step {
  return { do: 'wait', ms }
}

function lagOnly(server: number, ms: number): Step[] {
  return [
    { do: 'lag', server, ms },
    { do: 'lag', server: 1 - server, ms: 0 },
  ]
}

export function listBy(caller: CallerName, { replica, target, selection }: SequenceChoices): ReadStep {
  return { do: 'cached list', caller, replica, target, selection, copies: 1 }
}

export function writeBy(
  caller: CallerName,
  how: WriteStep['how'],
  { replica, target, selected }: SequenceChoices,
): WriteStep {
  return { do: 'write', how, caller, replica, target, selected, mustSucceed: true }
}
