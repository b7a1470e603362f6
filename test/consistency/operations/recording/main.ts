// Usage: node main.ts FILE [PATTERN]
// Writes the behaviour of the installed packages to FILE, with one line for each case whose name matches PATTERN.
import { openSync, writeSync } from 'node:fs'
import { FreshReadSession } from '@freshread/client'
import type { Settings } from '../interruptions.ts'
import { OPERATIONS } from '../operations.ts'
import { type Case, IO_STEP_MS, type Operation, type Run, prepare } from '../run.ts'
import { casesOf } from './cases.ts'
import { classOf, factsOf, factsOfError } from './facts.ts'
import { NO_FAILURE, type Observation, caseName } from './observation.ts'
import { Observer } from './observer.ts'
import { PROGRAMS } from './programs.ts'

const output = openSync(process.argv[2]!, 'w')
const pattern = new RegExp(process.argv[3] ?? '')

// Warnings may change, and stacks are slow to capture.
for (const method of ['log', 'info', 'warn', 'error'] as const) console[method] = () => {}
Error.stackTraceLimit = 0
Math.random = () => 0.5

const SETTINGS: readonly Settings[] = [{}, { resilient: true }].filter(isSupported)
const observer = new Observer()

/** A release rejects the options that were added after it. */
function isSupported(settings: Settings): boolean {
  try {
    return Boolean(new FreshReadSession(settings))
  } catch {
    return false
  }
}

function labelsOf({ name }: Operation, { settings, interruption, start }: Case) {
  return {
    operation: name,
    settings: settings.resilient ? 'resilient' : 'defaults',
    failure: interruption?.name ?? NO_FAILURE,
    start: !start ? '' : 'nth' in start ? `${start.request} #${start.nth + 1}` : `${start.atMs} ms`,
  }
}

/** Real I/O may finish during a step of the clock or after it, so that step counts whole. */
function stableMs({ realIo }: Operation, ms: number): number {
  return realIo === 'each' ? Math.max(1, Math.ceil(ms / IO_STEP_MS)) * IO_STEP_MS : Math.round(ms)
}

async function recordOperation(operation: Operation): Promise<void> {
  const { play, close } = await prepare({
    ...operation,
    // Repeating a write would store nothing.
    isRepeatable: false,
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
        // Without a write, any change is that of `meanwhile`.
        ...factsOf('stored', writes > 0 ? stored : {}),
        // The informers of other operations are private.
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

// The observer would hide an uncaught failure of the harness itself.
try {
  for (const operation of [...OPERATIONS, ...PROGRAMS]) await recordOperation(operation)
} catch (error) {
  process.stderr.write(`${String(error)}\n`)
  process.exitCode = 1
}
process.exit()
