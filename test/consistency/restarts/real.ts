// Runs all compared clients concurrently while real servers are interrupted.
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { reportMissingTool } from '../../support/external-tool.ts'
import { Cluster, USER } from './cluster.ts'
import { GATEWAY_URL, findProgram, programOf, startGateway } from './gateways.ts'
import { canCreateNamespace, runInNamespace } from './network-namespace.ts'
import { SCENARIOS, type Scenario } from './scenarios.ts'
import { type Report, Traffic } from './traffic.ts'
import { OPERATIONS } from './workload.ts'

const LEAD_MS = 3000
/** This scenario has a cluster of its own, in a network namespace. */
const PARTITION = 'partition'
const NAMES = [...Object.keys(SCENARIOS), PARTITION]

/** Prints the figures of each scenario, and returns the violations. */
export async function playOnReal(only: readonly string[] | undefined, runs: number): Promise<string[]> {
  const names = (only ?? NAMES).filter(isAvailable)
  const violations: string[] = []
  for (let run = 1; run <= runs && names.includes(PARTITION); run++) {
    const reports = await runInNamespace(fileURLToPath(new URL('partition.ts', import.meta.url)))
    violations.push(...print(`${PARTITION}, run ${run}`, reports as Report[]))
  }
  const others = names.filter((name) => name !== PARTITION)
  return [...violations, ...(await playScenarios(others, runs))]
}

async function playScenarios(names: readonly string[], runs: number): Promise<string[]> {
  if (names.length === 0) return []
  const cluster = new Cluster()
  const violations: string[] = []
  let stopGateway: (() => Promise<void>) | undefined
  const stop = async (): Promise<void> => {
    await stopGateway?.()
    await cluster.stop()
  }
  // Stop the servers and the gateway on a signal, or they would outlive this process.
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => void stop().finally(() => process.exit(1)))
  try {
    await cluster.start()
    for (let run = 1; run <= runs; run++) {
      for (const name of names) {
        const scenario = SCENARIOS[name]!
        const replicas = [cluster.primary.secureBase, cluster.standby.secureBase] as const
        stopGateway = scenario.gateway && (await startGateway(scenario.gateway, replicas, cluster.certificate))
        violations.push(...print(`${name}, run ${run}`, await play(scenario, cluster)))
        await stopGateway?.()
        stopGateway = undefined
        await cluster.clear()
      }
    }
    return violations
  } finally {
    await stop()
  }
}

function isAvailable(name: string): boolean {
  if (name === PARTITION) return canCreateNamespace()
  if (!Object.hasOwn(SCENARIOS, name))
    throw new TypeError(`--only: unknown scenario "${name}". Expected ${NAMES.join(', ')}`)
  const { gateway } = SCENARIOS[name]!
  const program = gateway && programOf(gateway)
  if (!program || findProgram(program)) return true
  reportMissingTool(program, `not found for the scenario ${name}`)
  return false
}

async function play(scenario: Scenario, cluster: Cluster): Promise<Report[]> {
  const target = { url: scenario.gateway ? GATEWAY_URL : cluster.primary.secureBase, token: USER }
  const traffic = new Traffic(target, scenario.operations ?? OPERATIONS, scenario.noticeMs)
  const during = async (interrupt: () => Promise<void>): Promise<void> => {
    await Promise.all([traffic.send(scenario.durationMs!), sleep(LEAD_MS).then(interrupt)])
  }
  try {
    await cluster.create(traffic.counters)
    const reports = await scenario.play({ cluster, target, traffic, during })
    return [...(scenario.durationMs ? [traffic.report(await cluster.stored())] : []), ...(reports ?? [])]
  } finally {
    await traffic.close()
  }
}

/** Prints one row per contender. Returns the violations. */
function print(title: string, reports: readonly Report[]): string[] {
  const table: Record<string, object> = {}
  for (const { name, ...figures } of reports.flatMap(({ rows }) => rows)) table[name] = { ...table[name], ...figures }
  const violations = reports.flatMap((report) => report.violations)
  console.log(title)
  console.table(table)
  for (const violation of violations.slice(0, 3)) console.log(violation)
  return violations.map((violation) => `${title}: ${violation}`)
}
