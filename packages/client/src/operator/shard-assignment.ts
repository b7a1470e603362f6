// Replicas of different releases run side by side during an upgrade, so `shardOf` must never change.
import { digest } from '../lib/digest.ts'

/** Returns the zero-based shard of a key. */
export function shardOf(key: string, shards: number): number {
  return shards === 1 ? 0 : hash(`key ${key}`) % shards
}

/**
 * Returns the replica that should hold each shard. The replicas' loads differ by at most one shard. This is rendezvous
 * hashing with bounded loads, so few shards move when a replica joins or leaves.
 */
export function assignShards(replicas: readonly string[], shards: number): (string | undefined)[] {
  const bids = replicas
    .toSorted()
    .flatMap((replica) =>
      Array.from({ length: shards }, (_, shard) => ({ replica, shard, weight: hash(`${shard} ${replica}`) })),
    )
    .sort((a, b) => a.weight - b.weight)
  const holders = Array.from<string | undefined>({ length: shards })
  const loads = new Map<string, number>()
  const share = shards / replicas.length
  // The first pass gives every replica its minimum share. The second distributes the remaining shards.
  for (const limit of [Math.floor(share), Math.ceil(share)]) {
    for (const { replica, shard } of bids) {
      const load = loads.get(replica) ?? 0
      if (holders[shard] !== undefined || load >= limit) continue
      holders[shard] = replica
      loads.set(replica, load + 1)
    }
  }
  return holders
}

function hash(text: string): number {
  return Buffer.from(digest(text), 'base64url').readUIntBE(0, 6)
}
