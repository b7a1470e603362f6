// Compares reads with and without a session under lag: `pnpm suite stalls --seeds 100`.
// `--seeds 1 --from N` prints every read of one program, and `--real` uses a real kube-apiserver.
// `--fallback unpin` replaces the seeds' options. `--steady-lag` adds long lags and another writer, to cause 429s.
import { readOptions } from '../../../scripts/options.ts'
import { RealServer, defaultPort } from '../../support/real-server/real-server.ts'
import { fallbackFlag } from '../wiring/fallback-flag.ts'
import { BALANCING } from './balancer.ts'
import { playCrowd, playLateCrowd } from './crowd.ts'
import { GATE_429 } from './gate.ts'
import { describe, isLost, isSlow, violationsOf } from './judge.ts'
import { type Pair, play } from './play.ts'
import { type Program, programOf, withSteadyLag } from './program.ts'
import { mockServer, realServer } from './servers.ts'
import { playStalledReplica } from './stalled-replica.ts'

const REAL_NOISE_MS = 500

const { values } = readOptions({
  options: {
    seeds: { type: 'string', default: '100' },
    from: { type: 'string', default: '0' },
    fallback: { type: 'string' },
    'steady-lag': { type: 'boolean', default: false },
    real: { type: 'boolean', default: false },
  },
})
const [seeds, from] = [Number(values.seeds), Number(values.from)]
if (!Number.isInteger(seeds) || !Number.isInteger(from))
  throw new TypeError(`--seeds and --from must be integers, got ${values.seeds} and ${values.from}`)
const overrides = fallbackFlag(values.fallback)

const isSteady = values['steady-lag']
const gates = isSteady ? GATE_429 : {}
const real = values.real ? new RealServer({ gates }) : undefined
const replicas = real ? [real] : []
if (real && !isSteady) replicas.push(new RealServer({ port: defaultPort + 10, etcdOf: real }))
const noiseMs = real ? REAL_NOISE_MS : 0
const total = {
  pairs: 0,
  stale: 0,
  'failed only with a session': 0,
  'failed only without': 0,
  slower: 0,
  violations: 0,
}
try {
  for (const replica of replicas) await replica.start()
  for (let seed = from; seed < from + seeds; seed++) {
    const { pairs, ofCrowd } = await playSeed(seed)
    const violations = [...ofCrowd, ...violationsOf(pairs, noiseMs)]
    // These runs are slow, and have sessions without options.
    if (!real && seed % 5 === 4) for (const by of BALANCING) violations.push(...(await playStalledReplica(by, seed)))
    if (seeds === 1) console.log({ ...generate(seed), episodes: undefined })
    if (seeds === 1) for (const pair of pairs) console.log(describe(pair))
    for (const violation of violations) console.log(`seed ${seed}: ${violation}`)
    const count = (test: (pair: Pair) => boolean): number => pairs.filter(test).length
    total.pairs += pairs.length
    total.stale += count(({ session }) => session.outcome === 'stale')
    total['failed only with a session'] += count((pair) => isLost(pair, 0))
    total['failed only without'] += count(
      ({ plain, session }) => plain.outcome !== 'fresh' && session.outcome === 'fresh',
    )
    total.slower += count((pair) => isSlow(pair, 0))
    total.violations += violations.length
  }
} finally {
  for (const replica of replicas.toReversed()) await replica.stop()
}
console.log(total)
process.exitCode = total.violations > 0 ? 1 : 0

function generate(seed: number): Program {
  const program = programOf(seed, overrides)
  return isSteady ? withSteadyLag(program, seed) : program
}

async function playSeed(seed: number): Promise<{ pairs: Pair[]; ofCrowd: string[] }> {
  const program = generate(seed)
  const server = real ? await realServer(program, replicas) : mockServer(program)
  try {
    const pairs = await server.run(play(program, server, `seed-${seed}`))
    const ofCrowd = await server.run(playCrowd(program, server, seed))
    return { pairs, ofCrowd: [...ofCrowd, ...(await server.run(playLateCrowd(program, server, seed)))] }
  } finally {
    await server.close()
  }
}
