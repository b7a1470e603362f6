import { inProcessTarget } from './in-process.ts'
import type { Scenario, Target } from './engine/scenario.ts'
import { check, loadScenarios, report, type Recording, type Result } from './scenarios.ts'

export interface ReplayOptions {
  /** Folder of the recordings. */
  readonly dir: string
  /** Of a server that runs; without it each scenario gets one of its own in this process. */
  readonly base: string | undefined
  /** Of the server at `base`: scenarios with others are left out. */
  readonly gates: string
  readonly groups: readonly string[] | undefined
  readonly only: readonly string[] | undefined
  /** How many differences are printed of a scenario, and of a step. */
  readonly show: number
}

/**
 * Replays recordings and prints where a server differs.
 *
 * @returns whether it does nowhere
 */
export async function replay({ dir, base, gates, groups, only, show }: ReplayOptions): Promise<boolean> {
  const scenarios = loadScenarios(dir)
    .filter((s) => (!groups || groups.includes(s.group)) && (!only || only.includes(s.name)))
    .filter((s) => base === undefined || (gatesText(s) === gates && !needsItsOwn(s)))
    .sort((a, b) => rank(a.group) - rank(b.group))
  const results: Result[] = []
  for (const scenario of scenarios) {
    const result = base === undefined ? await checkInProcess(scenario) : await checkOver(base, scenario)
    results.push(result)
    print(result, show)
  }
  console.log(`\n${report(results)}`)
  return results.every((result) => result.differing.size === 0)
}

// A server without reset between scenarios: first what looks at the whole server, last what changes all caches.
function rank(group: string): number {
  const first = ['discovery', 'rv', 'watch'].indexOf(group)
  if (first >= 0) return first
  return group === 'restart' ? 5 : 4
}

/** Whether a scenario wants a server that was started for it. */
function needsItsOwn({
  admissionPlugins,
  authorization,
  auditPolicy,
  allowPrivileged,
  clientCA,
  serviceClusterIPRange,
}: Scenario): boolean {
  return [admissionPlugins, authorization, auditPolicy, allowPrivileged, clientCA, serviceClusterIPRange].some(
    (option) => option !== undefined,
  )
}

function gatesText({ gates = {} }: Scenario): string {
  return Object.entries(gates)
    .map(([name, on]) => `${name}=${on}`)
    .join(',')
}

async function checkInProcess(scenario: Recording): Promise<Result> {
  await using target = await inProcessTarget(scenario)
  return await check(scenario, target)
}

async function checkOver(base: string, scenario: Recording): Promise<Result> {
  const target = httpTarget(base)
  const tried = (name: string, args: Readonly<Record<string, string>> = {}): Promise<void> =>
    Promise.resolve(target.control(name, args)).catch(() => undefined)
  await tried('reset')
  const result = await check(scenario, target)
  if (result.differing.size > 0) {
    await tried('thaw')
    await tried('lag', { ms: '0' })
  }
  return result
}

function httpTarget(base: string): Target {
  return {
    base,
    control: async (name, args) => {
      const response = await fetch(`${base}/_freshread/${name}?${new URLSearchParams(args)}`, { method: 'POST' })
      if (!response.ok) throw new Error(`control ${name}: ${response.status} ${await response.text()}`)
    },
  }
}

function print(result: Result, show: number): void {
  const equal = result.steps - result.differing.size
  console.log(`${equal === result.steps ? 'ok  ' : 'DIFF'} ${result.group}/${result.name} ${equal}/${result.steps}`)
  for (const [step, differences] of [...result.differing].slice(0, show)) {
    console.log(`     ${step}`)
    for (const { path, want, got } of differences.slice(0, show))
      console.log(
        `       ${path}: want ${JSON.stringify(want)?.slice(0, 200)} got ${JSON.stringify(got)?.slice(0, 200)}`,
      )
  }
}
