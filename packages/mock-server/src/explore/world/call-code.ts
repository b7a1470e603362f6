import { printSchedule, type Schedule } from '../../control/faults/schedule.ts'
import { fetchFrom } from '../../hosts/fetch.ts'
import { InProcessSocket } from '../../hosts/in-process-socket.ts'
import type { KubeRequest, KubeResponse } from '../../apiserver/wire/message.ts'
import type { CodeCall, Process } from './process.ts'
import type { Scenario, RunContext } from '../scenario.ts'
import type { CachedWorld } from './cached-world.ts'

/** The mock cluster, fault schedule and request queue that {@link callCode} connects the code under test to. */
export interface CallEnvironment {
  readonly world: CachedWorld
  readonly schedule: Schedule
  /**
   * Queues a request from the code under test, and resolves with its response. `isAbortable` is true if the caller
   * passed an abort signal.
   */
  arrive(request: KubeRequest, isAbortable: boolean): Promise<KubeResponse>
}

/** Calls the code under test once. */
export function callCode(
  run: Scenario['run'],
  process: Process,
  { world, schedule, arrive }: CallEnvironment,
): CodeCall {
  const call: CodeCall = { over: false }
  const handler = {
    handle: (request: KubeRequest) => arrive(request, true),
    handleControl: () =>
      Promise.reject(
        new TypeError('explore: the code under test cannot use the server controls; use schedules instead'),
      ),
  }
  const unabortable = { ...handler, handle: (request: KubeRequest) => arrive(request, false) }
  const send: RunContext['fetch'] = (input, init) => {
    const isAbortable = init?.signal != null || (typeof input === 'object' && 'signal' in input)
    return fetchFrom(isAbortable ? handler : unabortable, input, init)
  }
  const webSocket: RunContext['server']['webSocket'] = (...args) => new InProcessSocket(handler, ...args)
  Object.assign(send, { webSocket })
  const calls = process.calls++
  const context: RunContext = {
    fetch: send,
    get server() {
      return { ...world.use(), ...handler, fetch: send, webSocket }
    },
    schedule: printSchedule(schedule),
    signal: process.signal,
    get call() {
      process.isStateful = true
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
