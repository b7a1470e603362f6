import type { KubeRequest } from '../../apiserver/wire/message.ts'
import { nameInBody } from '../../control/faults/fault-points.ts'
import { escapeLines } from '../../lib/terminal.ts'
import { NondeterminismError, type RunResult } from '../scenario.ts'

const decoder = new TextDecoder()

const targetOf = (request: KubeRequest): string =>
  `${request.method} ${request.path}?${request.query} ${nameInBody(request)}`

const textOf = ({ method, path, query, body }: KubeRequest): string =>
  escapeLines(`${method} ${path}?${query} ${decoder.decode(body)}`)

/**
 * Diagnoses nondeterministic code by comparing two replays of the same schedule. If only request bodies differ, as with
 * a generated key, the schedule's request numbers still refer to the same requests. The search can then continue.
 *
 * @returns the warning to print if the search can continue
 * @throws NondeterminismError if the replays differ in more than request bodies. It shows the first difference.
 */
export function explainNondeterminism(once: RunResult, again: RunResult): string {
  const firstDifference = (describe: (request: KubeRequest) => string): number =>
    once.requests.findIndex((request, index) => {
      const other = again.requests[index]
      return other === undefined || describe(request) !== describe(other)
    })
  const index = firstDifference(textOf)
  const request = once.requests[index]
  if (request === undefined) {
    return (
      'explore: one run differed from an earlier one, although its replays agree, so the search may miss schedules. ' +
      'Check that your code keeps no state outside `run`.'
    )
  }
  if (once.requests.length !== again.requests.length || firstDifference(targetOf) >= 0) {
    const other = again.requests[index]
    const second = other === undefined ? 'not sent' : textOf(other)
    throw new NondeterminismError(`Request ${index + 1} was\n\n${textOf(request)}\n\nand then\n\n${second}\n\n`)
  }
  return (
    `explore: the body of request ${index + 1}, ${request.method} ${request.path}, differs between runs, so a replay ` +
    'may differ too, and the search covers fewer schedules. Generate keys before calling explore(), and create state ' +
    'inside `run`.'
  )
}
