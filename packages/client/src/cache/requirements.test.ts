import { expect, it } from 'vitest'
import { MAX_REQUIREMENTS, type RequiredState, Requirements } from './requirements.ts'
import { objectRef } from './store.ts'

function filled(stateOf: (sequence: number) => RequiredState, metUntil = 0) {
  const requirements = new Requirements(({ sequence }) => sequence <= metUntil)
  for (let sequence = 1; sequence <= MAX_REQUIREMENTS + 1; sequence++) {
    requirements.add({ ref: objectRef(`a${sequence}`), state: stateOf(sequence), origin: 'write', sequence })
  }
  return requirements.unmet()
}

const sequence = MAX_REQUIREMENTS + 1

it('merges too many versions into the newest, and too many deletions into one unknown change', () => {
  expect(filled((at) => ({ kind: 'version', version: String(at) }))).toMatchObject([
    { ref: undefined, state: { version: String(sequence) }, sequence },
  ])
  expect(filled(() => ({ kind: 'gone' }))).toMatchObject([{ ref: undefined, state: { kind: 'unknown' }, sequence }])
})

it('does not count met requirements towards the limit', () => {
  expect(filled(() => ({ kind: 'gone' }), MAX_REQUIREMENTS)).toMatchObject([{ ref: { name: `a${sequence}` } }])
})
