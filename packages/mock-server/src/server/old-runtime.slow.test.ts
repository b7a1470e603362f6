import { expect, onTestFinished, test } from 'vitest'
import { createKubeServer } from './kube-server.ts'

test('names the remedy at once in a runtime that would fail later, such as Node 20', () => {
  const { withResolvers } = Promise
  onTestFinished(() => void Object.assign(Promise, { withResolvers }))
  Object.assign(Promise, { withResolvers: undefined })
  expect(() => createKubeServer()).toThrow('needs Node 26 or later, or a current browser')
})
