// Checks random histories of reads from views against the cache's guarantees and cost rules.
//   pnpm suite cached-reads [--seconds 60] [--from SEED] [--steps 300] [--profile calm]
//   pnpm suite cached-reads --seed 17     prints that whole history
//   pnpm suite cached-reads --without exclusions     plants that bug of without.ts
//   pnpm suite cached-reads --steady-lag     adds a long lag and another writer, so that lists get 429
//   pnpm suite cached-reads --crowds     adds crowds of callers, freezes of minutes, and sessions that are full
//   pnpm suite cached-reads --real 2      uses that many kube-apiservers on one etcd; --apiserver PATH names the binary
import { readOptions } from '../../../scripts/options.ts'
import { GATE_429 } from '../stalls/gate.ts'
import { fallbackFlag } from '../wiring/fallback-flag.ts'
import { crowdScriptOf } from './crowds.ts'
import { costOf } from './meter.ts'
import { playCache } from './play.ts'
import { RealServers } from './real-cluster.ts'
import { describeViolations } from './report.ts'
import { PROFILES, cacheScriptOf } from './script.ts'
import { steadyLagScriptOf } from './steady-lag.ts'
import { PLANTED_BUGS } from './without.ts'

const { values } = readOptions({
  options: {
    seconds: { type: 'string', default: '60' },
    seed: { type: 'string' },
    from: { type: 'string', default: String(Date.now() % 1e9) },
    steps: { type: 'string', default: '300' },
    profile: { type: 'string' },
    without: { type: 'string' },
    fallback: { type: 'string' },
    'steady-lag': { type: 'boolean', default: false },
    crowds: { type: 'boolean', default: false },
    real: { type: 'string' },
    apiserver: { type: 'string' },
  },
})
if (values.profile !== undefined && !PROFILES.some((profile) => profile === values.profile)) {
  throw new TypeError(`--profile must be one of: ${PROFILES.join(', ')}; got ${values.profile}`)
}
if ([values.profile, values['steady-lag'], values.crowds].filter(Boolean).length > 1) {
  throw new TypeError('--steady-lag and --crowds each replace the profile; use only one of them or --profile')
}
if (values.real !== undefined && !['1', '2'].includes(values.real)) {
  throw new TypeError(`--real must be 1 or 2; got ${values.real}`)
}
const options = fallbackFlag(values.fallback)
if (values.without !== undefined) {
  const names = Object.keys(PLANTED_BUGS)
  if (!names.includes(values.without)) {
    throw new TypeError(`--without must be one of: ${names.join(', ')}; got ${values.without}`)
  }
  PLANTED_BUGS[values.without]!.plant()
}

type Table = Record<string, Record<string, number>>

function count(table: Table, row: string, amounts: object): void {
  const totals = (table[row] ??= {})
  for (const [name, amount] of Object.entries(amounts)) totals[name] = (totals[name] ?? 0) + amount
}

const usualScriptOf = values.crowds ? crowdScriptOf : cacheScriptOf
const [scriptOf, gates] = values['steady-lag'] ? [steadyLagScriptOf, GATE_429] : [usualScriptOf, {}]
await using real = values.real === undefined ? undefined : new RealServers(Number(values.real), values.apiserver, gates)
await real?.start()
const byProfile: Table = {}
const byRule: Table = {}
const end = Date.now() + Number(values.seconds) * 1000
for (let seed = Number(values.seed ?? values.from); ; seed++) {
  const script = { ...scriptOf(seed, Number(values.steps)), ...(options && { options }) }
  if (values.seed === undefined && script.profile !== (values.profile ?? script.profile)) continue
  const { log, requests, breaches } = await playCache(script, real && (() => real.cluster(script.resource)))
  const { reads, writes, faults } = log.counts
  count(byProfile, script.profile, { histories: 1, reads, writes, faults, ...costOf(requests) })
  if (values.seed !== undefined) console.log(log.lines.join('\n'))
  // A history on real servers cannot be replayed exactly, so each of its violations is printed in full.
  for (const description of describeViolations(seed, log)) {
    const isNew = !Object.keys(byRule).some((rule) => description.startsWith(rule))
    console.log(isNew || real ? `${description}\n` : description.split('\n')[0])
  }
  for (const { rule } of log.violations) count(byRule, rule, { violations: 1 })
  for (const [rule, request] of breaches) count(byRule, rule, costOf([request]))
  if (values.seed !== undefined || Date.now() >= end) break
}
console.table(byProfile)
if (Object.keys(byRule).length === 0) console.log('No violations')
else {
  console.table(Object.fromEntries(Object.entries(byRule).sort(([a], [b]) => a.localeCompare(b))))
  process.exitCode = 1
}
