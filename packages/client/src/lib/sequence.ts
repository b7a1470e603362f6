import { sharedState } from './shared-state.ts'

let counter: { last: number } | undefined

/** Logical time. All sessions share it, so that one request can confirm what several have learned. */
export function nextSequence(): number {
  counter ??= sharedState('sequence', () => ({ last: 0 }))
  return ++counter.last
}
