import { sharedState } from './shared-state.ts'

let counter: { last: number } | undefined

/** Logical time. All sessions share it, so that one request can confirm what several have learned. */
export function nextSequence(): number {
  return ++sharedCounter().last
}

export function lastSequence(): number {
  return sharedCounter().last
}

function sharedCounter(): { last: number } {
  return (counter ??= sharedState('sequence', () => ({ last: 0 })))
}
