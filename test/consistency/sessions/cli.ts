// Checks random histories of live reads against the storage's history: `pnpm suite sessions --seconds 600`.
// A violation is printed with its seed, and `--seed N` prints that whole history.
import { fallbackFlag } from '../wiring/fallback-flag.ts'
import { play } from './play.ts'
import { GUARANTEES, type Guarantee } from './guarantees.ts'
import { scriptOf, steadyLagScriptOf, withFewObjects } from './script.ts'
import { readOptions } from '../../../scripts/options.ts'

const { values } = readOptions({
  options: {
    seconds: { type: 'string', default: '60' },
    seed: { type: 'string' },
    steps: { type: 'string', default: '500' },
    fallback: { type: 'string' },
    'steady-lag': { type: 'boolean', default: false },
    lacking: { type: 'string' },
  },
})
const lacking = values.lacking as Guarantee | undefined
if (lacking !== undefined && !GUARANTEES.includes(lacking)) {
  throw new TypeError(`--lacking must be one of: ${GUARANTEES.join(', ')}; got ${lacking}`)
}
const options = fallbackFlag(values.fallback)

const generate = values['steady-lag'] ? steadyLagScriptOf : scriptOf
const steps = Number(values.steps)
const total = { histories: 0, reads: 0, writes: 0, events: 0, faults: 0, violations: 0 }
const end = Date.now() + Number(values.seconds) * 1000
for (let seed = Number(values.seed ?? Date.now() % 1e9); ; seed++) {
  const usual = { ...generate(seed, steps), ...(options && { options }) }
  for (const script of seed % 3 === 0 ? [usual, withFewObjects(usual, seed)] : [usual]) {
    const { counts, violations, lines } = await play(script, lacking)
    total.histories++
    total.violations += violations.length
    for (const [name, count] of Object.entries(counts)) total[name as keyof typeof counts] += count
    if (values.seed !== undefined) console.log(lines.join('\n'))
    const title = script === usual ? `seed ${seed}` : `seed ${seed} with maxObjects: ${script.maxObjects}`
    for (const { rule, line, text } of violations) console.log(`${title}, line ${line}: ${rule}: ${text}`)
  }
  if (values.seed !== undefined || Date.now() >= end) break
}
console.log(
  Object.entries(total)
    .map(([name, count]) => `${count} ${name}`)
    .join(', '),
)
process.exitCode = total.violations > 0 ? 1 : 0
