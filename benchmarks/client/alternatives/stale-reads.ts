import { setTimeout as sleep } from 'node:timers/promises'
import { median } from '../../statistics.ts'
import type { Target } from '../target.ts'
import { type Client, type ConfigMap, nextConfigMap } from './client.ts'
import { CONTENDERS } from './contenders.ts'

const READS = 500
/** The pause before the final read. It is much longer than the injected lag. */
const SETTLE_MS = 300

/** Counts a client's reads that miss the preceding write. */
export async function measureStaleReads(target: Target, client: Client): Promise<object> {
  const { replace, get, listAtVersion0, startCache } = client
  const row = {
    'plain GET': await countStale(replace, get),
    'list at version 0': await countStale(replace, async () => (await listAtVersion0())[0]),
    "plain GET, another client's write": await countMissedWrites(target, client),
  }
  await using cache = await startCache?.()
  return { ...row, cache: cache ? await countStale(replace, cache.get) : 'none' }
}

/** Counts the GETs that miss the write with which another client has overwritten the reader's own. */
async function countMissedWrites(target: Target, { replace, get }: Client): Promise<string> {
  const other = await CONTENDERS['axios-retry']!(target)
  const replaceByBoth = async (body: ConfigMap): Promise<ConfigMap> => {
    await replace(nextConfigMap())
    return other.replace(body)
  }
  return countStale(replaceByBoth, get)
}

async function countStale(write: Client['replace'], read: () => Promise<ConfigMap | undefined>): Promise<string> {
  const readValue = async (): Promise<string | undefined> => (await read())?.data?.['value']
  const latenciesMs: number[] = []
  let written: string | undefined
  let stale = 0
  while (latenciesMs.length < READS) {
    const body = nextConfigMap()
    written = body.data['value']
    await write(body)
    const startedAt = performance.now()
    if ((await readValue()) !== written) stale++
    latenciesMs.push(performance.now() - startedAt)
  }
  // Check that the last write arrives eventually, or a broken watch would be counted as a slow one.
  await sleep(SETTLE_MS)
  if ((await readValue()) !== written) throw new Error(`A read still missed the last write after ${SETTLE_MS} ms`)
  return `${stale} of ${READS}, ${median(latenciesMs).toFixed(1)} ms`
}
