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
 * Like {@link randomFrom}, but seeded by a string. Hashing the key once would give only a 32-bit seed, so two keys
 * could collide and produce the same sequence. The generator therefore hashes the key again for each number, each time
 * with a different initial value.
 */
export function randomFromKey(key: string): () => number {
  const nextBasis = randomFrom(key.length)
  return () => {
    let hash = nextBasis() * 2 ** 32
    for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193)
    return randomFrom(hash)()
  }
}
