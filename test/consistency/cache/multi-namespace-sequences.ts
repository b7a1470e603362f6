// Fixed sequences of steps for the scripts whose first two views have a separate watch for each of several namespaces.
import { type Sequence, type SequenceChoices, listBy, serviceOf, wait, writeBy } from './sequences.ts'
import { BATCH } from './objects.ts'
import type { CallerName, ReadStep, Step } from './step.ts'

/** The index of the view that has one watch. */
const SINGLE_WATCH_VIEW = 2
/** Slightly longer than the default `waitMs`, after which a read from a view falls back to the server. */
const FALLBACK_MS = 1100
/** Slightly longer than the three seconds that a server waits for its cache to reach a version. */
const PIN_TIMEOUT_MS = 3500

/**
 * Another client creates or relabels a namespace. The session uses an object in it before the watch delivers that
 * change.
 */
export const objectInNewNamespace: Sequence = (choices) => {
  const caller = callerOf(choices)
  const write = writeBy(choices.selection % 3 ? caller : 'outsider', 'relabel', { ...choices, selected: false })
  return [
    { do: 'new visitor' },
    ...lagNamespaces(choices.namespaceLagMs),
    labelNamespace('outsider', choices),
    wait(10),
    write,
    wait(10),
    { ...getBy(caller, choices), selection: SINGLE_WATCH_VIEW },
    wait(10),
    ...inMultiNamespaceViews(getBy(caller, choices), listBy(caller, choices)),
  ]
}

/** The session labels a namespace, and reads from it several times before the Namespaces' watch delivers the label. */
export const readsAfterOwnLabel: Sequence = (choices) => {
  const caller = callerOf(choices)
  const gets = inMultiNamespaceViews(getBy(caller, choices))
  return [
    { do: 'new visitor' },
    ...lagNamespaces(choices.namespaceLagMs),
    labelNamespace(caller, choices),
    ...[10, Math.min(choices.namespaceLagMs, FALLBACK_MS), 200].flatMap((ms) => [wait(ms), ...gets]),
  ]
}

/** Another client relabels a namespace while one server lags, so its objects may leave one view before they enter the next. */
export const namespaceBetweenViews: Sequence = (choices) => {
  const { server, lagMs, replica, selected } = choices
  const lists = inMultiNamespaceViews(listBy(serviceOf(replica), choices))
  return [
    ...lagNamespaces(0),
    labelNamespace('outsider', { ...choices, selected: !selected }),
    writeBy('outsider', 'relabel', choices),
    { do: 'lag namespaces', server, ms: lagMs },
    wait(lagMs),
    ...lists,
    labelNamespace('outsider', choices),
    ...[10, 10].flatMap((ms) => [wait(ms), ...lists]),
  ]
}

/** A visitor writes more objects than a token can describe, and then reads. */
export const largeToken: Sequence = (choices) => {
  const [get, list] = [getBy('visitor', choices), listBy('visitor', choices)]
  return [
    { do: 'new visitor' },
    ...BATCH.map((target) => writeBy('visitor', 'create', { ...choices, target })),
    ...oneByOne(choices, get, { ...get, target: BATCH[0]! }, list, list),
  ]
}

/**
 * A visitor lists from the server, which puts its token ahead of the watches. It then repeats a list from a view with a
 * selector.
 */
export const listsAfterLiveList: Sequence = (choices) => {
  const list = listBy('visitor', choices.replica ? choices : { ...choices, selection: SINGLE_WATCH_VIEW })
  const filtered = { ...list, filter: { app: choices.selected ? 'web' : 'db' } }
  return [
    { do: 'new visitor' },
    labelNamespace('outsider', choices),
    { ...filtered, do: 'live list', selection: choices.server },
    ...oneByOne(choices, filtered, filtered, filtered),
  ]
}

/**
 * A visitor reads twice. In between, a read with a forged token times out on a version that the server never reaches.
 */
export const pinAfterFutureVersion: Sequence = (choices) => {
  const get: ReadStep = { ...getBy('visitor', choices), do: 'live get' }
  return [
    { do: 'new visitor' },
    writeBy('outsider', 'relabel', choices),
    wait(2 * choices.lagMs),
    get,
    { ...get, caller: 'outsider', forgery: 'future version' },
    wait(PIN_TIMEOUT_MS),
    get,
  ]
}

function callerOf({ server, replica }: SequenceChoices): CallerName {
  return server === 0 ? serviceOf(replica) : 'visitor'
}

function getBy(caller: CallerName, choices: SequenceChoices): ReadStep {
  return { ...listBy(caller, choices), do: 'cached get' }
}

function inMultiNamespaceViews(...reads: ReadStep[]): ReadStep[] {
  return reads.flatMap((read) => [0, 1].map((selection) => ({ ...read, selection })))
}

/**
 * Inserts a pause before each read. The random `selection` also decides whether all reads send the same token, or each
 * sends the token from the previous response.
 */
function oneByOne({ lagMs, selection }: SequenceChoices, ...reads: ReadStep[]): Step[] {
  return reads.flatMap((read) => [wait(2 * lagMs), selection < 3 ? read : { ...read, keepsToken: true }])
}

function lagNamespaces(ms: number): Step[] {
  return [0, 1].map((server) => ({ do: 'lag namespaces', server, ms }))
}

/** Labels the target's namespace, and creates it if it does not exist. */
function labelNamespace(caller: CallerName, choices: SequenceChoices): Step {
  return writeBy(caller, 'relabel', { ...choices, target: { namespace: '', name: choices.target.namespace } })
}
