import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { differences, type Difference } from '../engine/compare.ts'
import { RESPONDER } from '../engine/responder.ts'
import { runScenario } from '../engine/run-scenario.ts'
import type { Answer, Scenario } from '../engine/scenario.ts'
import { loadScenarios } from '../scenarios.ts'
import { runFolder } from '../../support/real-server/files.ts'
import { defaultPort, RealServer } from '../../support/real-server/real-server.ts'
import { startResponder } from './responder.ts'
import { writtenScenarios } from './scenarios.ts'

export interface RecordOptions {
  /** The names of the groups or scenarios to record, or `all`. */
  readonly names: readonly string[]
  /** The folder in which recordings are read and written. */
  readonly dir: string
  /** The URL at which to start each real server. An oracle that already runs there is stopped. */
  readonly base: string | undefined
  /** The maximum number of differences to print for a scenario. */
  readonly show: number
}

/**
 * Records a real server's responses to scenarios, whether they are defined in code or only in a recording. A recording
 * that still matches is not rewritten.
 *
 * @returns whether every scenario was reproducible
 */
export async function recordAll({ names, dir, base, show }: RecordOptions): Promise<boolean> {
  const recordings = new Map(loadScenarios(dir).map((recording) => [recording.name, recording]))
  const written = new Map((await writtenScenarios()).map((scenario) => [scenario.name, scenario]))
  const scenarios = [...new Map([...recordings, ...written]).values()].filter(
    ({ name, group, emulatedVersion }) =>
      emulatedVersion === undefined && (names.includes('all') || names.includes(group) || names.includes(name)),
  )
  if (scenarios.length === 0) throw new Error(`the oracle has no group or scenario called ${names.join(' or ')}`)
  const port = base === undefined ? defaultPort : Number(new URL(base).port)
  const folder = runFolder(port)
  mkdirSync(folder, { recursive: true })
  // Start the webhook server only if a scenario needs it, because concurrent recordings would compete for its fixed
  // port.
  await using responder = JSON.stringify(scenarios).includes(RESPONDER) ? await startResponder(folder) : undefined
  if (responder !== undefined) process.env['SSL_CERT_FILE'] = responder.authority
  let unstable = 0
  for (const scenario of scenarios) {
    const full = `${scenario.group}/${scenario.name}`
    const known = recordings.get(scenario.name)?.expect
    const { answers, noise } = await record(scenario, known, port)
    if (answers === undefined) unstable++
    else if (answers !== known) write(join(dir, `${full}.json`), scenario, answers)
    console.log(`${outcome(answers, known)} ${full}`)
    print('changed', known === undefined || answers === undefined ? [] : differencesBetween(known, answers), show)
    print('noise', noise, show)
  }
  return unstable === 0
}

function outcome(answers: Answers | undefined, known: Answers | undefined): string {
  if (answers === undefined) return 'NOISE   '
  return answers === known ? 'ok      ' : 'recorded'
}

function print(what: string, found: readonly Difference[], show: number): void {
  const cut = (value: unknown): string => JSON.stringify(value)?.slice(0, 200) ?? 'nothing'
  for (const { path, want, got } of found.slice(0, show))
    console.log(`         ${what} at ${path}: ${cut(want)} → ${cut(got)}`)
  if (found.length > show) console.log(`         and ${found.length - show} more`)
}

type Answers = readonly Answer[]

interface Recorded {
  /** Undefined when no two runs were equal. */
  readonly answers: Answers | undefined
  /** The differences between consecutive runs, by step. They are random, and do not describe the server's behaviour. */
  readonly noise: readonly Difference[]
}

/** The maximum number of runs in which to get the same responses twice in a row. */
const RUNS = 4

/** Repeats a scenario on empty servers until a run matches the previous run or the existing recording, `known`. */
async function record(scenario: Scenario, known: Answers | undefined, port: number): Promise<Recorded> {
  const noise: Difference[] = []
  let before: Answers | undefined
  for (let run = 0; run < RUNS; run++) {
    const answers = await answersOf(scenario, port).catch((error: unknown) => String(error))
    if (typeof answers === 'string') {
      // The run threw, which happens if a step depends on a response that came too early or too late. Try again.
      noise.push({ path: '', want: 'answers', got: answers })
      continue
    }
    if (known !== undefined && differencesBetween(known, answers).length === 0) return { answers: known, noise }
    if (before !== undefined) {
      const found = differencesBetween(before, answers)
      if (found.length === 0) return { answers, noise }
      noise.push(...found)
    }
    before = answers
  }
  return { answers: undefined, noise }
}

async function answersOf(scenario: Scenario, port: number): Promise<Answers> {
  const server = new RealServer({ ...scenario, port })
  await server.start()
  try {
    const answers = await runScenario(scenario, {
      base: server.base,
      control: (name, args) => server.control(name, args),
      audit: () => server.audit(),
    })
    // Round-trip through JSON, so that the responses can be compared with those read from a file.
    return JSON.parse(JSON.stringify(answers)) as Answers
  } finally {
    await server.stop()
  }
}

function differencesBetween(want: Answers, got: Answers): Difference[] {
  const byId = (answers: Answers): object => Object.fromEntries(answers.map((answer) => [answer.id, answer]))
  return differences(byId(want), byId(got))
}

function write(file: string, scenario: Scenario, answers: Answers): void {
  const { name, about, gates, admissionPlugins, authorization, auditPolicy } = scenario
  const { allowPrivileged, clientCA, serviceClusterIPRange, keepBookmarks, generatedNames, coldCaches, steps } =
    scenario
  const server = {
    gates,
    admissionPlugins,
    authorization,
    auditPolicy,
    allowPrivileged,
    clientCA,
    serviceClusterIPRange,
    coldCaches,
  }
  const recording = { name, about, ...server, keepBookmarks, generatedNames, steps, expect: answers }
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, `${JSON.stringify(recording, null, 1)}\n`)
}
