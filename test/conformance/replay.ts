import { inProcessTarget } from './in-process.ts'
import type { Scenario, Target } from './engine/scenario.ts'
import { check, loadScenarios, report, type Recording, type Result } from './scenarios.ts'

export interface ReplayOptions {
  /** Folder of the recordings. */
  readonly dir: string
  /** The URL of a running server. If unset, each scenario gets its own in-process mock server. */
  readonly base: string | undefined
  /** The feature gates of the server at `base`. Scenarios that need other gates are skipped. */
  readonly gates: string
  readonly groups: readonly string[] | undefined
  readonly only: readonly string[] | undefined
  /** The maximum number of steps to print per scenario, and of differences per step. */
  readonly show: number
}

/**
 * Replays recordings and prints where a server differs.
 *
 * @returns whether every step matched
 */
export async function replay({ dir, base, gates, groups, only, show }: ReplayOptions): Promise<boolean> {
  const scenarios = loadScenarios(dir)
    .filter((s) => (!groups || groups.includes(s.group)) && (!only || only.includes(s.name)))
    .filter((s) => base === undefined || (gatesText(s) === gates && !needsOwnServer(s)))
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

// Orders the groups for a server that cannot be reset between scenarios. Groups that inspect the whole server run
// first, and `restart`, which affects all caches, runs last.
function rank(group: string): number {
  const first = ['discovery', 'rv', 'watch'].indexOf(group)
  if (first >= 0) return first
  return group === 'restart' ? 5 : 4
}

/** Whether a scenario needs a server that was started with special options. */
function needsOwnServer({
  emulatedVersion,
  admissionPlugins,
  authorization,
  auditPolicy,
  allowPrivileged,
  clientCA,
  serviceClusterIPRange,
}: Scenario): boolean {
  return [
    emulatedVersion,
    admissionPlugins,
    authorization,
    auditPolicy,
    allowPrivileged,
    clientCA,
    serviceClusterIPRange,
  ].some((option) => option !== undefined)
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
