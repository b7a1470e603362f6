import { expect, it, onTestFinished } from 'vitest'
import { OPERATIONS } from '../operations.ts'
import { prepare, startsOf } from '../run.ts'
import { REPRESENTATIVES } from './cases.ts'
import { factsOf, factsOfError } from './facts.ts'
import { FAILURES } from './faults.ts'
import { PROGRAMS } from './programs.ts'

async function setUp(name: string) {
  const operation = [...OPERATIONS, ...PROGRAMS].find((each) => each.name === name)!
  const { play, close } = await prepare(operation)
  onTestFinished(close)
  return { play, starts: startsOf(operation, await play({ settings: {} })) }
}

it.for(Object.entries(REPRESENTATIVES))('%s sends a request that matches %s', async ([name, pattern]) => {
  const { starts } = await setUp(name)
  expect(starts.map(({ request }) => request)).toContainEqual(expect.stringMatching(pattern))
})

it.for([
  ['lost response once', 'true', '"blue"'],
  ['refused connection once', 'false', undefined],
])('records what a create has stored after a %s', async ([failure, mayHaveBeenApplied, color]) => {
  const { play, starts } = await setUp('ResourceClient.create')
  const interruption = FAILURES.find(({ name }) => name === failure)!
  const { error, stored } = await play({ settings: {}, interruption, start: starts[0]! })
  const facts = new Map([...factsOfError(error), ...factsOf('stored', stored)])
  expect(facts.get('error.mayHaveBeenApplied')).toBe(mayHaveBeenApplied)
  expect(facts.get('stored./registry/configmaps/run-N/new.data.color')).toBe(color)
})

it('ignores the values that depend on earlier cases, but not their absence', () => {
  const facts = factsOf('value', { namespace: 'run-1', resourceVersion: '1' })
  expect(factsOf('value', { namespace: 'run-20', resourceVersion: '30' })).toEqual(facts)
  expect(factsOf('value', { namespace: 'run-1', resourceVersion: '' })).not.toEqual(facts)
})
