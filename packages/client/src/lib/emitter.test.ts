import { expect, it, vi } from 'vitest'
import { Emitter } from './emitter.ts'

class Door extends Emitter<{ open: (by: string) => void; close: () => void }> {
  open(by: string): void {
    this.emit('open', by)
  }
}

it('tells each listener in the order they came, one that came twice twice', () => {
  const door = new Door()
  const heard: string[] = []
  const first = (by: string): void => void heard.push(`first ${by}`)
  door
    .on('open', first)
    .on('open', first)
    .on('open', (by) => heard.push(`second ${by}`))
  door.open('wind')
  expect(heard).toEqual(['first wind', 'first wind', 'second wind'])
})

it('tells those who listened when it happened, whoever goes or comes meanwhile', () => {
  const door = new Door()
  const late = vi.fn()
  const gone = vi.fn()
  door.on('open', () => door.off('open', gone).on('open', late)).on('open', gone)
  door.open('hand')
  expect(gone).toHaveBeenCalledOnce()
  expect(late).not.toHaveBeenCalled()
})

it('goes on when a listener throws, and reports it', () => {
  const door = new Door()
  const next = vi.fn()
  const later = vi.spyOn(globalThis, 'queueMicrotask').mockImplementation(() => undefined)
  door.on('open', () => {
    throw new Error('hinge')
  })
  door.on('open', next)
  door.open('hand')
  expect(next).toHaveBeenCalledOnce()
  expect(later.mock.calls[0]![0]).toThrow('hinge')
  later.mockRestore()
})

it('takes off a listener that is not there without an error', () => {
  expect(() => new Door().off('close', () => undefined)).not.toThrow()
})

it('tells a listener once that asked for it, though it listens again meanwhile', () => {
  const door = new Door()
  const heard: string[] = []
  door.once('open', function again(by) {
    heard.push(by)
    door.once('open', again)
  })
  door.open('wind')
  door.open('hand')
  expect(heard).toEqual(['wind', 'hand'])
  expect(door.listenerCount('open')).toBe(1)
})

it('calls each registration with its own context', () => {
  const door = new Door()
  const listener = vi.fn()
  door.on('open', listener, 'always').once('open', listener, 'once').on('open', listener)
  door.open('wind')
  door.open('wind')
  expect(listener.mock.contexts).toEqual(['always', 'once', door, 'always', door])
})

it.each(['on', 'once', 'addListener'] as const)('lists and removes the function that was passed to %s', (add) => {
  const listener = vi.fn()
  const door = new Door()[add]('open', listener)
  expect(door.listeners('open')).toEqual([listener])
  expect(door.removeListener('open', listener).listenerCount('open')).toBe(0)
})
