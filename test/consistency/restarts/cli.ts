// Runs programs through outages: `pnpm suite restarts --seeds 10`, or `--real` for restarts of a real kube-apiserver.
// With `--real`, `--only nginx,webhook` selects scenarios, and `--runs 3` repeats them. An unknown name lists them all.
import { readOptions } from '../../../scripts/options.ts'
import { STACKS } from './clients.ts'
import { play } from './play.ts'
import { playOnReal } from './real.ts'

const { values } = readOptions({
  options: {
    seeds: { type: 'string', default: '4' },
    from: { type: 'string', default: '0' },
    real: { type: 'boolean', default: false },
    only: { type: 'string' },
    runs: { type: 'string', default: '1' },
  },
})
const [seeds, from] = [Number(values.seeds), Number(values.from)]
if (!Number.isInteger(seeds) || !Number.isInteger(from))
  throw new TypeError(`--seeds and --from must be integers, got ${values.seeds} and ${values.from}`)
const runs = Number(values.runs)
if (!Number.isInteger(runs) || runs < 1) throw new TypeError(`--runs must be a positive integer, got ${values.runs}`)

const violations = await (values.real ? playOnReal(values.only?.split(','), runs) : playOnMock())
console.log([...violations, `${violations.length} violations`].join('\n'))
process.exitCode = violations.length > 0 ? 1 : 0

async function playOnMock(): Promise<string[]> {
  const found: string[] = []
  for (let seed = from; seed < from + seeds; seed++) {
    for (const name of Object.keys(STACKS))
      found.push(...(await play(name, seed)).map((each) => `seed ${seed}, ${name}: ${each}`))
  }
  return found
}
