import { AsyncLocalStorage } from 'node:async_hooks'

const draws = new AsyncLocalStorage<{ count: number }>()
const { random } = Math
Math.random = () => {
  const drawn = draws.getStore()
  return drawn ? (++drawn.count * 0.618034) % 1 : random()
}

/** Makes `Math.random` return a fixed sequence within `run` and its async calls. Other code is unaffected. */
export function withFixedRandom<T>(run: () => Promise<T>): Promise<T> {
  return draws.run({ count: 0 }, run)
}
