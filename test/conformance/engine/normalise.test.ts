import { describe, expect, it } from 'vitest'
import { normalise } from './normalise.ts'

const body = (value: unknown, generatedNames: readonly string[] = []): unknown =>
  normalise([{ id: 'a', body: value }], { generatedNames })[0]!.body

describe('normalise', () => {
  it('keeps the order of resource versions across all responses', () => {
    const at = (resourceVersion: string): object => ({ metadata: { resourceVersion } })
    const answers = normalise(['9', '1000', '9', '42'].map((rv, i) => ({ id: String(i), body: at(rv) })))
    expect(answers.map((answer) => answer.body)).toEqual(['$rv1', '$rv3', '$rv1', '$rv2'].map(at))
  })

  it('decodes continue tokens', () => {
    const token = (rv: number): string =>
      Buffer.from(JSON.stringify({ v: 'meta.k8s.io/v1', rv, start: 'a' })).toString('base64url')
    expect(body({ metadata: { resourceVersion: '7', continue: token(5) } })).toEqual({
      metadata: { continue: { $token: { v: 'meta.k8s.io/v1', rv: '$rv1', start: 'a' } }, resourceVersion: '$rv2' },
    })
    expect(body({ continue: 'not a token' })).toEqual({ continue: '$token1' })
  })

  it('gives equal uids and generated names equal placeholders, also inside strings and keys', () => {
    const [x, y] = ['11111111-2222-3333-4444-555555555555', '99999999-2222-3333-4444-555555555555']
    expect(body([`uid ${x}`, { [y]: 'web-bcdfg' }, `${x}/web-bcdfg`], ['web-'])).toEqual([
      'uid $uid1',
      { $uid2: '$gen1' },
      '$uid1/$gen1',
    ])
  })

  it('masks timestamps, ages in Table cells and resource versions in messages', () => {
    expect(body({ a: '2026-01-02T03:04:05Z', b: '2026-01-02T03:04:05.678901Z' })).toEqual({
      a: '$time',
      b: '$microtime',
    })
    expect(body({ cells: ['a', '5m3s', '2 (3d ago)', 4] })).toEqual({ cells: ['a', '$age', '2 ($age ago)', 4] })
    expect(body('Too large resource version: 9, current: 7')).toBe('Too large resource version: $rv, current: $rv')
  })

  it('sorts the causes of a Status', () => {
    const status = (...fields: readonly string[]): object => ({
      kind: 'Status',
      message: `x is invalid: [${fields.join(', ')}]`,
      details: { causes: fields.map((field) => ({ field, message: 'm' })) },
    })
    expect(body(status('b', 'a'))).toEqual(body(status('a', 'b')))
    expect(body(status('a'))).toMatchObject({ message: 'x is invalid: [a]' })
  })

  it('keeps a field that is called __proto__', () => {
    expect(JSON.stringify(body(JSON.parse('{"__proto__":"x"}')))).toBe('{"__proto__":"x"}')
  })

  it('keeps only the bookmark that ends the initial events, without duplicates', () => {
    const bookmark = (annotations?: object): object => ({ type: 'BOOKMARK', object: { metadata: { annotations } } })
    const end = bookmark({ 'k8s.io/initial-events-end': 'true' })
    const events = [{ type: 'ADDED', object: {} }, bookmark(), end, end]
    expect(normalise([{ id: 'w', events, ended: false }])[0]!.events).toEqual([{ object: {}, type: 'ADDED' }, end])
    expect(normalise([{ id: 'w', events }], { keepBookmarks: true })[0]!.events).toHaveLength(3)
  })

  it.each([
    [0, 'no'],
    [2899, 'no'],
    [2900, '3s'],
    [4499, '3s'],
    [4500, 'long'],
  ])('classifies a wait of %d ms as %s', (elapsedMs, waited) => {
    expect(normalise([{ id: 'a', elapsedMs }])).toEqual([{ id: 'a', waited }])
  })
})
