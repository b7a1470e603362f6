import { sharedState } from './shared-state.ts'

let counter: { last: number } | undefined

/** Advances a logical clock. All sessions share it, so a request can be ordered against any session's observations. */
export function nextSequence(): number {
  return ++sharedCounter().last
}

export function lastSequence(): number {
  return sharedCounter().last
}

function sharedCounter(): { last: number } {
  return (counter ??= sharedState('sequence', () => ({ last: 0 })))
}
