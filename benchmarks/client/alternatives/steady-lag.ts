import { setTimeout as sleep } from 'node:timers/promises'
import { median } from '../../statistics.ts'
import type { Target } from '../target.ts'
import { type Client, type ConfigMap, nextConfigMap } from './client.ts'
import { CONTENDERS } from './contenders.ts'

const LISTS = 20
const LIST_INTERVAL_MS = 1000
const WRITE_INTERVAL_MS = 500

interface Outcome {
  readonly result: 'fresh' | 'stale' | 'failed'
  readonly seconds: number
}

/** Counts each client's failed lists, while another client's writes keep the watch cache from catching up. */
export async function measureFailedLists(target: Target): Promise<object[]> {
  const other = await CONTENDERS['axios-retry']!(target)
  const writer = setInterval(() => void other.replace(nextConfigMap()), WRITE_INTERVAL_MS)
  const rows = Object.entries(CONTENDERS).map(async ([title, createClient]) => {
    const client = await createClient(target)
    const outcomes = await Promise.all(
      Array.from({ length: LISTS }, (_, index) => sleep(index * LIST_INTERVAL_MS, client).then(writeAndList)),
    )
    return {
      client: title,
      [`failed, of ${LISTS}`]: outcomes.filter(({ result }) => result === 'failed').length,
      stale: outcomes.filter(({ result }) => result === 'stale').length,
      'median seconds': median(outcomes.map(({ seconds }) => seconds)).toFixed(1),
    }
  })
  return Promise.all(rows).finally(() => clearInterval(writer))
}

async function writeAndList(client: Client): Promise<Outcome> {
  const written = await client.replace(nextConfigMap())
  const startedAt = performance.now()
  const result = await client.list().then(
    ([listed]) => (versionOf(listed) >= versionOf(written) ? 'fresh' : 'stale'),
    (error: { status?: unknown; code?: unknown }) => {
      // Any error other than the gate's 429 means that the benchmark is broken.
      if (error.status !== 429 && error.code !== 429) throw error as Error
      return 'failed' as const
    },
  )
  return { result, seconds: (performance.now() - startedAt) / 1000 }
}

function versionOf(configMap: ConfigMap | undefined): number {
  return Number(configMap?.metadata?.resourceVersion)
}
