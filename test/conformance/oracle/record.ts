import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { differences, type Difference } from '../engine/compare.ts'
import { RESPONDER } from '../engine/responder.ts'
import { runScenario } from '../engine/run-scenario.ts'
import type { Answer, Scenario } from '../engine/scenario.ts'
import { loadScenarios } from '../scenarios.ts'
import { runFolder } from './files.ts'
import { defaultPort, RealServer } from './real-server.ts'
import { startResponder } from './responder.ts'
import { writtenScenarios } from './scenarios.ts'

export interface RecordOptions {
  /** Groups or scenarios; `all` for all. */
  readonly names: readonly string[]
  /** Folder of the recordings: what is recorded goes there. */
  readonly dir: string
  /** Where real servers run, one after the other, in place of one that may run there. */
  readonly base: string | undefined
  /** How much of the noise of a scenario is printed. */
  readonly show: number
}

/**
 * Records what real servers answer to scenarios: those that are written as programs, and those whose steps stand in
 * their recordings only. What is recorded already and comes again is left as it is.
 *
 * @returns whether each had answers that come again
 */
export async function recordAll({ names, dir, base, show }: RecordOptions): Promise<boolean> {
  const recordings = new Map(loadScenarios(dir).map((recording) => [recording.name, recording]))
  const written = new Map((await writtenScenarios()).map((scenario) => [scenario.name, scenario]))
  const scenarios = [...new Map([...recordings, ...written]).values()].filter(
    ({ name, group }) => names.includes('all') || names.includes(group) || names.includes(name),
  )
  if (scenarios.length === 0) throw new Error(`no group or scenario is called ${names.join(' or ')}`)
  const port = base === undefined ? defaultPort : Number(new URL(base).port)
  const folder = runFolder(port)
  mkdirSync(folder, { recursive: true })
  // It has one port, which several recordings at a time would fight for.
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
  /** What differed from one run to the next, by step: it says nothing about the server. */
  readonly noise: readonly Difference[]
}

/** Two runs that are equal are wanted; noise is given this many chances to be absent. */
const RUNS = 4

/** Runs a scenario on servers with nothing stored until two runs are equal, or one is what is known. */
async function record(scenario: Scenario, known: Answers | undefined, port: number): Promise<Recorded> {
  const noise: Difference[] = []
  let before: Answers | undefined
  for (let run = 0; run < RUNS; run++) {
    const answers = await answersOf(scenario, port).catch((error: unknown) => String(error))
    if (typeof answers === 'string') {
      // A step that rests on an answer which came too early or too late.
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
    // As a file would hold them.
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
