import { expect, test } from 'vitest'
import { parseDocuments } from './documents.ts'

test('adds no final newline to a kubeconfig, where it could become part of a token', () => {
  expect(parseDocuments('token: |\n  x', 'kubeconfig')).toMatchObject([{ value: { token: 'x' } }])
})
