import { expect, onTestFinished, test } from 'vitest'
import { createKubeServer } from './kube-server.ts'

test('names the remedy at once in a runtime that would fail later, such as Node 24', () => {
  const { fromBase64 } = Uint8Array
  onTestFinished(() => void Object.assign(Uint8Array, { fromBase64 }))
  Object.assign(Uint8Array, { fromBase64: undefined })
  expect(() => createKubeServer()).toThrow('needs Node 26 or later, or a current browser')
})
