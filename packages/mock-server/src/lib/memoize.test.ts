import { expect, it, vi } from 'vitest'
import { onceForEach, memoize } from './memoize.ts'

const setUp = () => {
  const make = vi.fn((text: string) => ({ text }))
  return { make, get: memoize(make, { most: 2, longest: 3 }) }
}

it('computes a value once per string', () => {
  const { make, get } = setUp()
  expect(get('a')).toBe(get('a'))
  expect(get('b')).toEqual({ text: 'b' })
  expect(make).toHaveBeenCalledTimes(2)
})

it('limits the number and length of cached keys', () => {
  const { make, get } = setUp()
  for (const text of ['a', 'b', 'c', 'a', 'long', 'long']) get(text)
  expect(make).toHaveBeenCalledTimes(6)
})

it('does not cache errors', () => {
  const make = vi.fn((): object => {
    throw new Error('no')
  })
  const get = memoize(make, { most: 2, longest: 3 })
  for (let i = 0; i < 2; i++) expect(() => get('a')).toThrow('no')
  expect(make).toHaveBeenCalledTimes(2)
})

it('computes a value once per object, even if the value is undefined', () => {
  const make = vi.fn(({ name }: { readonly name?: string }) => name)
  const get = onceForEach(make)
  const [named, nameless] = [{ name: 'a' }, {}]
  for (let i = 0; i < 2; i++) expect([get(named), get(nameless)]).toEqual(['a', undefined])
  expect(make).toHaveBeenCalledTimes(2)
})
