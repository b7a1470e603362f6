import { printSchedule, type Schedule } from '../control/schedule.ts'
import { fetchFrom } from '../hosts/fetch.ts'
import type { KubeRequest, KubeResponse } from '../apiserver/endpoints/wire/message.ts'
import type { CodeCall, Life } from './life.ts'
import type { Piece, RunContext } from './piece.ts'
import type { RememberedWorld } from './remembered-world.ts'

/** What a call of the code needs of the run that it is in. */
export interface Stage {
  readonly world: RememberedWorld
  readonly schedule: Schedule
  /** @param isBreakable whether the code can take the request back */
  arrive(request: KubeRequest, isBreakable: boolean): Promise<KubeResponse>
}

/** Calls the code under test, which finds the cluster in its context. */
export function callCode(run: Piece['run'], life: Life, { world, schedule, arrive }: Stage): CodeCall {
  const call: CodeCall = { over: false }
  const handler = {
    handle: (request: KubeRequest) => arrive(request, true),
    handleControl: () => Promise.reject(new TypeError('explore: the schedule controls the server, not the code')),
  }
  const unbroken = { ...handler, handle: (request: KubeRequest) => arrive(request, false) }
  const ask: RunContext['fetch'] = (input, init) => {
    const isBreakable = init?.signal != null || (typeof input === 'object' && 'signal' in input)
    return fetchFrom(isBreakable ? handler : unbroken, input, init)
  }
  const calls = life.calls++
  const context: RunContext = {
    fetch: ask,
    get server() {
      return { ...world.use(), ...handler, fetch: ask }
    },
    schedule: printSchedule(schedule),
    signal: life.signal,
    get call() {
      life.keeps = true
      return calls
    },
  }
  Promise.resolve(context)
    .then(run)
    .then(
      () => (call.over = true),
      (error: unknown) => Object.assign(call, { over: true, error }),
    )
  return call
}
