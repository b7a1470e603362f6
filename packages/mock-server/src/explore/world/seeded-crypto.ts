import { isBackgroundWork } from './async-context.ts'

/** Replaces a property until the exploration ends. */
export type Replace = (owner: object, name: string, value: unknown) => void

const nodeCrypto = globalThis.process?.getBuiltinModule?.('node:crypto')

/**
 * Patches Web Crypto and `node:crypto`, so that their random bytes, integers and UUIDs come from the generator `draw`.
 */
export function seedCrypto(replace: Replace, draw: () => number): void {
  /**
   * Wraps the random function `real`, so that it returns the seeded value from `redraw`. `real` still runs first, to
   * validate the arguments. Code outside the exploration's async context gets the result of `real`.
   */
  const seed = <A extends unknown[], R>(real: (...args: A) => R, redraw: (result: R, ...args: A) => R) => {
    return (...args: A): R => (isBackgroundWork() ? real(...args) : redraw(real(...args), ...args))
  }
  const fill = <T extends ArrayBufferLike | ArrayBufferView>(target: T, offset = 0, count = Infinity): T => {
    const bytes = ArrayBuffer.isView(target)
      ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
      : new Uint8Array(target)
    const width = 'BYTES_PER_ELEMENT' in target ? Number(target.BYTES_PER_ELEMENT) : 1
    const end = Math.min(bytes.length, (offset + count) * width)
    for (let index = offset * width; index < end; index++) bytes[index] = draw() * 256
    return target
  }
  const hex = (digits: number): string =>
    Math.floor(draw() * 16 ** digits)
      .toString(16)
      .padStart(digits, '0')
  const uuid = (): string => `${hex(8)}-${hex(4)}-4${hex(3)}-8${hex(3)}-${hex(12)}`

  const getRandomValues: (array: Uint8Array<ArrayBuffer>) => ArrayBufferView = crypto.getRandomValues.bind(crypto)
  replace(
    crypto,
    'getRandomValues',
    seed(getRandomValues, (array) => fill(array)),
  )
  replace(crypto, 'randomUUID', uuid)
  if (nodeCrypto === undefined) return

  const randomBytes = seed<[number], Uint8Array>(nodeCrypto.randomBytes, (bytes) => fill(bytes))
  const randomFill = seed<[Uint8Array, number?, number?], Uint8Array>(nodeCrypto.randomFillSync, (_, ...args) =>
    fill(...args),
  )
  const randomInt = seed<[number, number], number>(nodeCrypto.randomInt, (_, ...bounds) => {
    const [min, max] = bounds[1] === undefined ? [0, bounds[0]] : bounds
    return min + Math.floor(draw() * (max - min))
  })
  replace(nodeCrypto, 'randomBytes', withOptionalCallback(randomBytes))
  replace(nodeCrypto, 'randomFill', withOptionalCallback(randomFill))
  replace(nodeCrypto, 'randomFillSync', randomFill)
  replace(nodeCrypto, 'randomInt', withOptionalCallback(randomInt))
  replace(nodeCrypto, 'randomUUID', seed<[], string>(nodeCrypto.randomUUID, uuid))
}

function withOptionalCallback<A extends unknown[]>(compute: (...args: A) => unknown): (...args: unknown[]) => unknown {
  return (...args) => {
    const callback = args.at(-1)
    if (typeof callback !== 'function') return compute(...(args as A))
    const result = compute(...(args.slice(0, -1) as A))
    return queueMicrotask(() => void callback(null, result))
  }
}
