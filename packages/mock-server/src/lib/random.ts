/** Returns a seeded generator of random numbers from 0 to 1 (mulberry32). */
export function randomFrom(seed: number): () => number {
  let state = seed | 0
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 0x1_0000_0000
  }
}

/**
 * Like {@link randomFrom}, but seeded by a string. A single 32-bit hash of the key is not enough as a seed, because two
 * keys with the same hash would produce the same sequence. Each number therefore comes from a new hash of the key, with
 * a different initial value.
 */
export function randomFromKey(key: string): () => number {
  const nextBasis = randomFrom(key.length)
  return () => {
    let hash = nextBasis() * 2 ** 32
    for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193)
    return randomFrom(hash)()
  }
}
