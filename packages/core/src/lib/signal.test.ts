import { getEventListeners } from 'node:events'
import { expect, it, vi } from 'vitest'
import { onAbort } from './signal.ts'

it('calls each remaining listener once, in order, through one event listener', () => {
  const controller = new AbortController()
  const calls: number[] = []
  const removers = [0, 1, 2, 3].map((id) =>
    onAbort(controller.signal, () => {
      calls.push(id)
      removers[2]!()
    }),
  )
  removers[0]!()
  expect(getEventListeners(controller.signal, 'abort')).toHaveLength(1)
  controller.abort()
  expect(calls).toEqual([1, 3])
})

it('leaves the signal after its last listener, and returns for the next', () => {
  const controller = new AbortController()
  const listener = vi.fn()
  const [first, second] = [onAbort(controller.signal, listener), onAbort(controller.signal, listener)]
  first()
  expect(getEventListeners(controller.signal, 'abort')).toHaveLength(1)
  second()
  expect(getEventListeners(controller.signal, 'abort')).toHaveLength(0)
  onAbort(controller.signal, listener)
  first()
  controller.abort()
  expect(listener).toHaveBeenCalledOnce()
})
