import { describe, expect, it } from 'vitest'
import { NO_FAILURE, type Observation } from '../../consistency/operations/recording/observation.ts'
import { type PermittedDifference, compare, judge, misfiled } from './compare.ts'
import { report } from './report.ts'

function observed(facts = {}, amounts = {}, operation = 'get'): Observation {
  return {
    operation,
    settings: 'defaults',
    failure: '408 once',
    start: '0 ms',
    facts: { result: 'succeeded', ...facts },
    amounts: { ms: 0, requests: 1, writes: 0, ...amounts },
  }
}

const healthy = (result = 'succeeded'): Observation => ({ ...observed({ result }), failure: NO_FAILURE, start: '' })
const changes = (before: Observation[], after: Observation[]) =>
  compare(before, after).differences.map(({ change }) => change)
const difference = (operation: string, change: string) => ({ case: observed({}, {}, operation), change })

describe('compare', () => {
  it.for([
    [{ 'error.code': '404' }, { 'error.code': '404' }, []],
    [{ 'error.code': '404' }, { 'error.code': '500' }, ['error.code: 404 -> 500']],
    [{}, { uncaught: 'TypeError' }, ['uncaught: absent -> TypeError']],
    [{ uncaught: 'TypeError', result: 'kept running' }, {}, ['uncaught: TypeError -> absent']],
    [{ 'stored.a': 'Object', 'stored.a.b': '1' }, {}, ['stored.a: Object -> absent']],
    [{ 'session.retry': '0' }, { 'session.retry': 'some' }, ['session.retry: 0 -> some']],
    [{ 'session.removed': '0' }, { 'session.added': 'some' }, ['session.removed: 0 -> absent']],
  ])('compares the facts %j and %j', ([before, after, expected]) => {
    expect(changes([observed(before)], [observed(after)])).toEqual(expected)
  })

  it.for([
    ['ms', 1000, 1099, []],
    ['ms', 1000, 1101, ['ms: more']],
    ['ms', 10_000, 9000, ['ms: fewer']],
    ['ms', 0, 99, []],
    ['ms', 250, 0, ['ms: fewer']],
    ['requests', 4, 3, []],
    ['requests', 300, 800, ['requests: more']],
    ['writes', 0, 1, ['writes: more']],
    ['writes', 1, 2, ['writes: more']],
  ] as const)('compares %s of %d and %d coarsely', ([name, from, to, expected]) => {
    expect(changes([observed({}, { [name]: from })], [observed({}, { [name]: to })])).toEqual(expected)
  })

  it('omits the consequences of another result, except for crashes and stored data', () => {
    const after = observed({ result: 'kept running', uncaught: 'Error', 'stored.a': 'null', value: '1' }, { ms: 9000 })
    expect(changes([observed()], [after])).toEqual([
      'result: succeeded -> kept running',
      'uncaught: absent -> Error',
      'stored.a: absent -> null',
    ])
  })

  it('reports a case that only one build has', () => {
    expect(changes([healthy(), observed()], [healthy()])).toEqual(['the failing request: no longer sent'])
    expect(changes([healthy()], [healthy(), observed()])).toEqual(['the failing request: new'])
  })

  it('skips an operation only if it is new', () => {
    const broken = healthy('threw TypeError')
    expect(compare([broken], [healthy(), observed()])).toEqual({ compared: [], skipped: [healthy()], differences: [] })
    expect(changes([healthy()], [broken])).toEqual(['result: succeeded -> threw TypeError'])
    expect(changes([broken], [broken])).toEqual(['result: succeeds in neither build'])
  })
})

describe('judge', () => {
  const entry: PermittedDifference = { kind: 'other requests', reason: 'Why', cases: /^get;/, changes: ['a', 'b'] }

  it('permits only the listed changes in the matching cases', () => {
    const others = [difference('list', 'a'), difference('get', 'ab')]
    const all = [difference('get', 'a'), difference('get', 'b'), ...others]
    expect(judge(all, [entry])).toEqual({ unexplained: others, unused: [] })
  })

  it('reports each listed change that no longer occurs', () => {
    expect(judge([difference('get', 'a'), difference('list', 'b')], [entry]).unused).toEqual(['"b" (Why)'])
  })

  it('permits the changes that a release has listed, and does not require them', () => {
    const other = difference('list', 'a')
    expect(judge([difference('get', 'a'), other], [], [entry])).toEqual({ unexplained: [other], unused: [] })
  })
})

it.for([
  ['other requests', 'requests: more', '', 0],
  ['other requests', 'value.a: 1 -> absent', 'Slower', 1],
  ['corrected result', 'result: threw Error -> succeeded', '', 0],
  ['corrected result', 'result: succeeded -> threw Error', '', 1],
  ['trade-off', 'ms: more', '', 1],
  ['trade-off', 'ms: more', 'Upgrading', 1],
  ['trade-off', 'ms: more', 'Slower', 0],
] as const)(
  'an entry of the kind "%s" for "%s" with the row "%s" has %d problems',
  ([kind, change, upgradeRow, count]) => {
    const entry = { kind, reason: 'Why', cases: /^/, changes: [change], upgradeRow }
    expect(misfiled([entry], '# Upgrading\n| Slower | Wait |')).toHaveLength(count)
  },
)

it('reports crashes first, and the changes of the same cases together', () => {
  const slower = ['get', 'list'].flatMap((name) => [difference(name, 'ms: more'), difference(name, 'requests: more')])
  expect(report([...slower, difference('get', 'uncaught: absent -> Error')])).toEqual([
    expect.stringMatching(/^uncaught: absent -> Error\n {2}Operations: get\n/),
    expect.stringMatching(/^ms: more\nrequests: more\n {2}Operations: get; list\n/),
  ])
})
