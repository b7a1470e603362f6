import { setTimeout as sleep } from 'node:timers/promises'
import { isConflict } from '@freshread/client'
import { median } from '../../statistics.ts'
import type { Target } from '../target.ts'
import { type Client, type ConfigMap, name } from './client.ts'
import { CONTENDERS } from './contenders.ts'

const CALLS = 20
const ROUNDS = 5
const TRIES = 10

/** Counts the calls that fail when one process increments a counter twenty times at once. */
export async function measureContendingUpdates(target: Target): Promise<Record<string, object>> {
  const rows: Record<string, object> = {}
  for (const [title, createClient] of Object.entries(CONTENDERS)) {
    const client = await createClient(target)
    const rounds: { failed: number; ms: number }[] = []
    while (rounds.length < ROUNDS) rounds.push(await incrementConcurrently(client))
    rows[title] = {
      [`failed calls, of ${CALLS}`]: median(rounds.map(({ failed }) => failed)),
      ms: Math.round(median(rounds.map(({ ms }) => ms))),
    }
  }
  return rows
}

async function incrementConcurrently(client: Client): Promise<{ failed: number; ms: number }> {
  await client.replace({ metadata: { name }, data: { count: '0' } })
  const update = client.update ?? ((change) => updateByHand(client, change))
  const startedAt = performance.now()
  const results = await Promise.allSettled(Array.from({ length: CALLS }, () => update(incremented)))
  const ms = performance.now() - startedAt
  const errors = results.flatMap((result) => (result.status === 'rejected' ? [result.reason as unknown] : []))
  for (const error of errors) if (!isConflict(error)) throw error
  const count = Number((await client.get()).data?.['count'])
  if (count !== CALLS - errors.length)
    throw new Error(`${CALLS - errors.length} calls succeeded, but the count is ${count}`)
  return { failed: errors.length, ms }
}

function incremented(stored: ConfigMap): ConfigMap {
  return { ...stored, data: { count: String(Number(stored.data?.['count']) + 1) } }
}

/** The usual loop, with the attempts, backoff and jitter of `retryOnConflict`. */
async function updateByHand(client: Client, change: (stored: ConfigMap) => ConfigMap): Promise<unknown> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await client.replace(change(await client.get()))
    } catch (error) {
      if (!isConflict(error) || attempt === TRIES) throw error
      await sleep(Math.min(10 * 2 ** (attempt - 1), 100) * (1 + Math.random() / 2))
    }
  }
}
