import { AsyncLocalStorage } from 'node:async_hooks'

const draws = new AsyncLocalStorage<{ count: number }>()
const { random } = Math
Math.random = () => {
  const drawn = draws.getStore()
  return drawn ? (++drawn.count * 0.618034) % 1 : random()
}

/** Runs something for which `Math.random` draws the same numbers each time, and for nobody else. */
export function withoutChance<T>(run: () => Promise<T>): Promise<T> {
  return draws.run({ count: 0 }, run)
}
