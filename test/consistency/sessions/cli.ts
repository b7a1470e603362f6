// Checks random histories of live and cached reads against the storage's history: `pnpm sessions --seconds 600`.
// A violation is printed with its seed, and `--seed N` prints that whole history.
import { playCache } from '../cache/play.ts'
import { cacheScriptOf } from '../cache/script.ts'
import { play } from './play.ts'
import { GUARANTEES, type Guarantee } from './promise.ts'
import { scriptOf } from './script.ts'
import type { Story } from './story.ts'
import { readOptions } from '../../../scripts/options.ts'

const { values } = readOptions({
  options: {
    seconds: { type: 'string', default: '60' },
    seed: { type: 'string' },
    steps: { type: 'string', default: '500' },
    only: { type: 'string' },
    lacking: { type: 'string' },
  },
})
const lacking = values.lacking as Guarantee | undefined
if (lacking !== undefined && !GUARANTEES.includes(lacking)) {
  throw new TypeError(`--lacking must be one of: ${GUARANTEES.join(', ')}; got ${lacking}`)
}

const steps = Number(values.steps)
const checks = Object.entries<(seed: number) => Promise<Story>>({
  live: (seed) => play(scriptOf(seed, steps), lacking),
  cache: (seed) => playCache(cacheScriptOf(seed, steps)),
}).filter(([name]) => name === (values.only ?? name))
if (checks.length === 0) throw new TypeError(`--only must be live or cache; got ${values.only}`)

const total = { histories: 0, reads: 0, writes: 0, events: 0, faults: 0, violations: 0 }
const end = Date.now() + Number(values.seconds) * 1000
for (let seed = Number(values.seed ?? Date.now() % 1e9); ; seed++) {
  for (const [kind, check] of checks) {
    const { counts, violations, lines } = await check(seed)
    total.histories++
    total.violations += violations.length
    for (const [name, count] of Object.entries(counts)) total[name as keyof typeof counts] += count
    if (values.seed !== undefined) console.log(lines.join('\n'))
    for (const { rule, line, text } of violations) console.log(`${kind} seed ${seed}, line ${line}: ${rule}: ${text}`)
  }
  if (values.seed !== undefined || Date.now() >= end) break
}
console.log(
  Object.entries(total)
    .map(([name, count]) => `${count} ${name}`)
    .join(', '),
)
process.exitCode = total.violations > 0 ? 1 : 0
