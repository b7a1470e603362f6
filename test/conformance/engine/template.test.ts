import { describe, expect, it } from 'vitest'
import { fill } from './template.ts'

const bodies = { made: { metadata: { resourceVersion: '41', name: 'a/b' }, items: [{ n: 5 }] } }

describe('fill', () => {
  it('inserts values from earlier responses, alone or within a string', () => {
    const template = {
      n: '${made:items.0.n}',
      path: ['/x/${made:metadata.name|uri}?rv=${made:metadata.resourceVersion}'],
    }
    expect(fill(template, bodies)).toEqual({ n: 5, path: ['/x/a%2Fb?rv=41'] })
  })

  it('adds to numbers of any size and repeats letters', () => {
    expect(fill('${made:metadata.resourceVersion|add:9007199254740993}', bodies)).toBe('9007199254741034')
    expect(fill('${repeat:x:3}!', bodies)).toBe('xxx!')
  })

  it('throws for a missing value or an unknown operation', () => {
    expect(() => fill('${made:metadata.uid}', bodies)).toThrow('no value for ${made:metadata.uid}')
    expect(() => fill('${made:metadata.name|upper}', bodies)).toThrow('unknown operation upper')
  })
})
