import { expect, it } from 'vitest'
import { ownError, showingCaller } from './caller-stack.ts'

async function rejectionOf(error: object): Promise<unknown> {
  try {
    return await showingCaller(Promise.reject(ownError(error as Error)), undefined)
  } catch (thrown) {
    return thrown
  }
}

it('leaves the stack of a frozen error unchanged', async () => {
  const error = Object.freeze(new TypeError('fetch failed'))
  const { stack } = error
  await rejectionOf(error)
  expect(error.stack).toBe(stack)
})

it('passes on an error that has a stack but no message', async () => {
  const error = { code: 'ECONNRESET', stack: 'Error: undefined' }
  expect(await rejectionOf(error)).toBe(error)
})

it('lists each caller that shares an error, below the place where it was created', async () => {
  const error = ownError(new TypeError('fetch failed'))
  const origin = error.stack!.split('\n')[1]
  async function firstCaller() {
    await showingCaller(Promise.reject(error), undefined)
  }
  async function secondCaller() {
    await showingCaller(Promise.reject(error), undefined)
  }
  await Promise.allSettled([firstCaller(), secondCaller()])
  expect(error.stack!.split('\n')[1]).toBe(origin)
  expect(error.stack).toContain('firstCaller')
  expect(error.stack).toContain('secondCaller')
})
