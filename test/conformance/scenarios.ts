import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { differences, type Difference } from './engine/compare.ts'
import { runScenario } from './engine/run-scenario.ts'
import type { Answer, Scenario, Target } from './engine/scenario.ts'

/** A scenario with the responses of a real kube-apiserver. */
export interface Recording extends Scenario {
  readonly group: string
  readonly expect: readonly Answer[]
}

/** The result of comparing a scenario's responses with its recording. */
export interface Result {
  readonly name: string
  readonly group: string
  readonly steps: number
  /** Steps that differ, by id. */
  readonly differing: ReadonlyMap<string, readonly Difference[]>
}

export const recordingsFolder: string = join(dirname(fileURLToPath(import.meta.url)), 'recordings')

/** Loads all recordings, sorted by group and name. */
export function loadScenarios(folder: string = recordingsFolder): Recording[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.json'))
    .sort()
    .map((file) => ({
      group: dirname(file),
      ...(JSON.parse(readFileSync(join(folder, file), 'utf8')) as Omit<Recording, 'group'>),
    }))
}

/** Runs one scenario, and compares each step's response with the recording. */
export async function check(scenario: Recording, target: Target): Promise<Result> {
  let got: readonly Answer[] = []
  let error: unknown
  try {
    got = await runScenario(scenario, target)
  } catch (thrown) {
    error = thrown
  }
  const byId = new Map(got.map((answer) => [answer.id, answer]))
  const differing = new Map<string, readonly Difference[]>()
  for (const want of scenario.expect) {
    const found =
      error === undefined
        ? differences(want, byId.get(want.id) ?? { missing: true })
        : [{ path: '', want: 'an answer', got: String(error) }]
    if (found.length > 0) differing.set(want.id, found)
  }
  return { name: scenario.name, group: scenario.group, steps: scenario.expect.length, differing }
}

/** Formats one line per group, with the number of scenarios and steps that match the real server. */
export function report(results: readonly Result[]): string {
  const groups = new Map<string, Result[]>()
  for (const result of results) groups.set(result.group, [...(groups.get(result.group) ?? []), result])
  const rows: readonly (readonly [string, readonly Result[]])[] = [...groups, ['total', results]]
  const lines = rows.map(([name, all]) => {
    const scenarios = all.filter((result) => result.differing.size === 0).length
    const steps = all.reduce((sum, result) => sum + result.steps, 0)
    const equal = all.reduce((sum, result) => sum + result.steps - result.differing.size, 0)
    return `${name.padEnd(10)} scenarios ${`${scenarios}/${all.length}`.padStart(8)}   steps ${`${equal}/${steps}`.padStart(10)}`
  })
  return lines.join('\n')
}
