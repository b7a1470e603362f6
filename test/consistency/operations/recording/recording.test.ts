import { expect, it, onTestFinished } from 'vitest'
import { OPERATIONS } from '../operations.ts'
import { prepare, startsOf } from '../run.ts'
import { OWN_FAILURES, REPRESENTATIVES, UNDER_LAG } from './cases.ts'
import { factsOf, factsOfError, factsOfWrites } from './facts.ts'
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
  expect(facts.get('stored./registry/configmaps/run/new.data.color')).toBe(color)
})

it('ignores the values that depend on earlier cases, but not their absence', () => {
  const facts = factsOf('value', { resourceVersion: '1' })
  expect(factsOf('value', { resourceVersion: '30' })).toEqual(facts)
  expect(factsOf('value', { resourceVersion: '' })).not.toEqual(facts)
})

it('selects only operations that exist', () => {
  const names = [...OPERATIONS, ...PROGRAMS].map(({ name }) => name)
  expect(names).toEqual(expect.arrayContaining([...UNDER_LAG, ...Object.keys(OWN_FAILURES)]))
})

it.for([
  ['an apply with the default options', 'PATCH /api/v1/configmaps/a #1.query.fieldManager', '"freshread"'],
  ['deleteManifests of a Job', 'DELETE /apis/batch/v1/jobs/a #1.body.propagationPolicy', '"Background"'],
] as const)('records what %s sends', async ([name, path, value]) => {
  const { play } = await setUp(name)
  const { attempts } = await play({ settings: {} })
  expect(factsOfWrites(attempts)).toContainEqual([`sent.${path}`, value])
})

it.for(['KubeClient.apply (prune)', 'removeFinalizer', 'ResourceClient.delete', 'an apply of an updated CRD'])(
  'a case of %s does not depend on earlier cases',
  async (name) => {
    const { play, close } = await prepare([...OPERATIONS, ...PROGRAMS].find((each) => each.name === name)!)
    onTestFinished(close)
    const record = async () => {
      const { attempts, stored } = await play({ settings: {} })
      return [...factsOfWrites(attempts), ...factsOf('stored', stored)]
    }
    const first = await record()
    expect(await record()).toEqual(first)
  },
)

it.for([true, false])('a lag makes a list retry only with the gate: %s', async (hasGate) => {
  const { play } = await setUp('wrapFetch, FreshReadSession.request (a read)')
  const { attempts, elapsedMs } = await play({ settings: {}, lag: { ms: 4000, hasGate } })
  expect(elapsedMs).toBeGreaterThanOrEqual(3000)
  expect(attempts.length > 1).toBe(hasGate)
})
