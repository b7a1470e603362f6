import { expect, it } from 'vitest'
import { parseManifests } from './parse-manifests.ts'

it('the error names a promise of text', () => {
  expect(() => parseManifests(Promise.resolve('') as never)).toThrow('got a promise; await it')
})
