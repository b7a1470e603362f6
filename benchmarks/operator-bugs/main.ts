// Runs explore() on operator bugs rebuilt from public reports, and on their fixed versions ("twins").
// It tunes only hotLoopLimit. Exits with 1 if it misses a bug or a twin does not pass.
//   pnpm suite operator-bugs [NAME...] [--skip-twins] [--trace] [--max-cpu-seconds 90]
import { explore, type Failure } from '@freshread/mock-server/explore'
import { readOptions } from '../../scripts/options.ts'
import { finalizerBugs } from './finalizers.ts'
import { hotLoopBugs } from './hot-loops.ts'
import { interruptionBugs } from './interruptions.ts'
import { setup, type Bug } from './scenario.ts'
import { staleViewBugs } from './stale-views.ts'

const { values, positionals } = readOptions({
  allowPositionals: true,
  options: {
    'skip-twins': { type: 'boolean' },
    trace: { type: 'boolean' },
    'max-cpu-seconds': { type: 'string', default: '90' },
  },
})

interface Measurement {
  readonly verdict: 'passed' | 'failed' | 'timed out' | 'crashed'
  readonly seconds: number
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

async function measure({ name, scenario }: Bug, isFixed: boolean): Promise<Measurement> {
  const start = cpuSeconds()
  const timeout = new AbortController()
  const watchdog = setInterval(() => cpuSeconds() - start > Number(values['max-cpu-seconds']) && timeout.abort(), 200)
  let failure: Failure | undefined
  let verdict: Measurement['verdict'] = 'passed'
  try {
    await explore({
      setup,
      ...scenario(isFixed),
      hotLoopLimit: 3_000,
      signal: timeout.signal,
      onFailure: (found) => (failure = found),
    })
  } catch (error) {
    verdict = failure ? 'failed' : timeout.signal.aborted ? 'timed out' : 'crashed'
    if (values.trace || verdict === 'crashed') console.log(String(error))
  } finally {
    clearInterval(watchdog)
  }
  const seconds = cpuSeconds() - start
  const detail = failure ? ` (${failure.check}) under '${failure.schedule}'` : ''
  console.log(
    `${name.padEnd(38)} ${isFixed ? 'twin' : 'bug '} ${seconds.toFixed(1).padStart(5)} s  ${verdict}${detail}`,
  )
  return { verdict, seconds }
}

async function measureAll(bugs: readonly Bug[], isFixed: boolean): Promise<void> {
  let correct = 0
  let total = 0
  for (const bug of bugs) {
    const { verdict, seconds } = await measure(bug, isFixed)
    if (verdict === (isFixed ? 'passed' : 'failed')) correct++
    total += seconds
  }
  console.log(
    `${correct} of ${bugs.length} ${isFixed ? 'twins passed' : 'bugs found'} in ${total.toFixed(1)} CPU seconds\n`,
  )
  if (correct < bugs.length) process.exitCode = 1
}

const all = [...finalizerBugs, ...interruptionBugs, ...staleViewBugs, ...hotLoopBugs]
const names = all.map(({ name }) => name)
const unknown = positionals.find((name) => !names.includes(name))
if (unknown !== undefined) throw new TypeError(`Unknown bug '${unknown}'; use one of ${names.join(', ')}`)
const selected = all.filter(({ name }) => positionals.length === 0 || positionals.includes(name))
await measureAll(selected, false)
if (!values['skip-twins']) await measureAll(selected, true)
