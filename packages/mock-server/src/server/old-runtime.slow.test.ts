import { expect, onTestFinished, test } from 'vitest'
import { createKubeServer } from './kube-server.ts'

test('names the remedy at once in a runtime that would fail later, such as Node 24', () => {
  const { getOrInsertComputed } = Map.prototype
  onTestFinished(() => void Object.assign(Map.prototype, { getOrInsertComputed }))
  Object.assign(Map.prototype, { getOrInsertComputed: undefined })
  expect(() => createKubeServer()).toThrow('needs Node 26 or later, or a current browser')
})
