// Scripts whose lag is so long that every consistent list gets a 429 under ConsistentListFromCacheSkipTimeoutFallback.
// In other scripts, the lag is shorter than the server's wait for its cache.
import { gatedVersionOf } from '../stalls/gate.ts'
import { wait } from './sequences.ts'
import { type CacheScript, cacheScriptOf } from './script.ts'
import type { Step } from './step.ts'

const LAGS_MS = [4000, 8000, 15_000]
const OTHER_WRITER_INTERVAL_MS = 500
/** Multiplies each wait, so that a run lasts several times as long as the lag. */
const TIME_SCALE = 20
const STEPS_PER_CACHE = 70

/**
 * Takes the seed's usual script, and replaces its faults with a constant lag and a client that keeps writing Secrets.
 */
export function steadyLagScriptOf(seed: number, length: number): CacheScript {
  const script = cacheScriptOf(seed, length)
  const steadyLagMs = LAGS_MS[seed % LAGS_MS.length]!
  const lags = [0, 1].map((server): Step => ({ do: 'lag', server, ms: steadyLagMs }))
  const steps = script.steps.flatMap((step, index): Step[] => {
    if (index % STEPS_PER_CACHE === STEPS_PER_CACHE / 2) return [{ do: 'new cache' }]
    if (step.do === 'wait') return waitWithWrites(Math.min(step.ms * TIME_SCALE, steadyLagMs))
    return 'server' in step || (step.do === 'next request' && step.delivery.fault) ? [] : [step]
  })
  const version = gatedVersionOf(Math.floor(seed / LAGS_MS.length))
  return { ...script, ...version, profile: 'faults', steadyLagMs, steps: [...lags, ...steps] }
}

function waitWithWrites(ms: number): Step[] {
  const length = Math.ceil(ms / OTHER_WRITER_INTERVAL_MS)
  return Array.from({ length }, (): Step[] => [{ do: 'create secret' }, wait(Math.floor(ms / length))]).flat()
}
