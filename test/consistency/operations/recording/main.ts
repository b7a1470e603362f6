// Usage: node main.ts FILE [PATTERN]
// Writes the behaviour of the installed packages to FILE, with one line for each case whose name matches PATTERN.
import './slow-real-timers.ts'
import { openSync, writeSync } from 'node:fs'
import { FreshReadSession } from '@freshread/client'
import { RECOMMENDED, type Settings, THREE_FLAGS } from '../interruptions.ts'
import { OPERATIONS } from '../operations.ts'
import { type Case, IO_STEP_MS, type Operation, type Run, prepare } from '../run.ts'
import { casesOf } from './cases.ts'
import { classOf, factsOf, factsOfError, factsOfWrites } from './facts.ts'
import { NO_FAILURE, type Observation, caseName } from './observation.ts'
import { Observer } from './observer.ts'
import { PROGRAMS } from './programs.ts'

const output = openSync(process.argv[2]!, 'w')
const pattern = new RegExp(process.argv[3] ?? '')

// Silence warnings, which may differ between releases, and disable stack traces, which are slow to capture.
for (const method of ['log', 'info', 'warn', 'error'] as const) console[method] = () => {}
Error.stackTraceLimit = 0
Math.random = () => 0.5

/** The comparison skips the settings that only the later build accepts, so a new date counts from its first release. */
const SETTINGS: readonly Settings[] = [{}, { resilient: true }, THREE_FLAGS, RECOMMENDED].filter(isSupported)
const observer = new Observer()

/** Whether the installed release accepts these settings. It rejects options that were added later. */
function isSupported(settings: Settings): boolean {
  try {
    return Boolean(new FreshReadSession(settings))
  } catch {
    return false
  }
}

function labelOf(settings: Settings): string {
  if (settings === THREE_FLAGS) return 'recommended'
  return settings.defaults ?? (settings.resilient ? 'resilient' : 'defaults')
}

function labelsOf({ name }: Operation, { settings, interruption, start, lag }: Case) {
  return {
    operation: name,
    settings: labelOf(settings),
    failure: lag
      ? `lag of ${lag.ms / 1000} s ${lag.hasGate ? 'with' : 'without'} the gate`
      : (interruption?.name ?? NO_FAILURE),
    start: !start ? '' : 'nth' in start ? `${start.request} #${start.nth + 1}` : `${start.atMs} ms`,
  }
}

/**
 * Rounds a duration so that it is the same in every run. Real I/O may finish at any point in a step of the fake clock,
 * so an operation with real I/O is rounded up to whole steps.
 */
function stableMs({ realIo }: Operation, ms: number): number {
  return realIo === 'each' ? Math.max(1, Math.ceil(ms / IO_STEP_MS)) * IO_STEP_MS : Math.round(ms)
}

async function recordOperation(operation: Operation): Promise<void> {
  const { play, close } = await prepare({
    ...operation,
    async run(world) {
      observer.follow(world.session)
      return operation.run(world)
    },
  })
  const record = async (testCase: Case): Promise<Run> => {
    const run = await play(testCase)
    const { result, value, error, stored, attempts, elapsedMs } = run
    const writes = attempts.filter(({ request }) => !request.startsWith('GET ')).length
    const observation: Observation = {
      ...labelsOf(operation, testCase),
      facts: Object.fromEntries([
        ['result', result === 'failed' ? `threw ${classOf(error)}` : result],
        ...(result === 'failed' ? factsOfError(error) : factsOf('value', value)),
        ...factsOfWrites(attempts),
        // If the operation sent no write, ignore stored changes, because `meanwhile` made them.
        ...factsOf('stored', writes > 0 ? stored : {}),
        // Record emitted events only for streams. Other operations use informers only internally.
        ...observer.drain().filter(([path]) => operation.kind === 'Stream' || !path.startsWith('events.')),
      ]),
      amounts: { ms: stableMs(operation, elapsedMs), requests: attempts.length, writes },
    }
    writeSync(output, `${JSON.stringify(observation)}\n`)
    return run
  }
  for (const settings of SETTINGS) {
    const cases = casesOf(operation, settings, await record({ settings }))
    for (const testCase of cases) if (pattern.test(caseName(labelsOf(operation, testCase)))) await record(testCase)
  }
  await close()
}

// Catch the harness's own errors here, because the observer's uncaughtException handler would hide them.
try {
  for (const operation of [...OPERATIONS, ...PROGRAMS]) await recordOperation(operation)
} catch (error) {
  process.stderr.write(`${String(error)}\n`)
  process.exitCode = 1
}
process.exit()
