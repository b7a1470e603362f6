import { expect, it } from 'vitest'
import { readJSON } from './json.ts'
import { readManifestDocuments } from './manifest-documents.ts'

it('readManifestDocuments can be the callback of map', () => {
  const documents = ['a: 1\na: 2'].map(readManifestDocuments).flatMap((each) => [...each])
  expect(documents).toEqual([{ a: 2 }])
})

it('readJSON passes only the two values of a duplicate key to the merge callback', () => {
  expect(readJSON('{"a":1,"a":2}', Number, (...values) => values)).toEqual({ a: [1, 2] })
})
