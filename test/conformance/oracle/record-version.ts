import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { differences } from '../engine/compare.ts'
import { runScenario } from '../engine/run-scenario.ts'
import type { Answer } from '../engine/scenario.ts'
import type { Recording } from '../scenarios.ts'
import { versionScenarios, loadVersion, versionFile, withOverrides } from '../versions/recordings.ts'
import { RealServer } from '../../support/real-server/real-server.ts'

/**
 * The maximum number of runs of a scenario. Timing varies, so responses are recorded only after they are seen twice.
 */
const MAX_PASSES = 4

/**
 * Records where another kube-apiserver binary responds differently from the main recordings.
 *
 * @param names groups or scenarios, or `all`
 * @returns whether every scenario was reproducible
 */
export async function recordVersion(apiServer: string, names: readonly string[]): Promise<boolean> {
  const printed = execFileSync(apiServer, ['--version'], { encoding: 'utf8' })
  const [gitVersion, version] = /v(1\.\d+)\.\d+(?:-(?:alpha|beta|rc)\.\d+)?/.exec(printed) ?? []
  if (version === undefined) throw new Error(`${apiServer} --version printed no Kubernetes version: ${printed}`)
  const known = loadVersion(version)?.scenarios ?? {}
  // Drops the recordings of scenarios that no longer exist.
  const current = new Set(versionScenarios(version).map(({ name }) => name))
  const scenarios = Object.fromEntries(Object.entries(known).filter(([name]) => current.has(name)))
  const wanted = versionScenarios(version).filter(({ name, group }) =>
    ['all', name, group].some((one) => names.includes(one)),
  )
  if (wanted.length === 0)
    throw new Error(`Kubernetes ${version} has no scenario or group called ${names.join(' or ')}`)

  const pending = new Map(wanted.map((one) => [one, [withOverrides(one, scenarios[one.name])]]))
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    for await (const [scenario, responses] of runAll(apiServer, [...pending.keys()])) {
      const seen = pending.get(scenario)!
      if (seen.every((earlier) => differences(earlier, responses).length > 0)) {
        seen.push(responses)
        continue
      }
      pending.delete(scenario)
      scenarios[scenario.name] = responses.filter((one, i) => differences(scenario.expect[i], one).length > 0)
      writeFileSync(versionFile(version), `${JSON.stringify({ gitVersion, scenarios }, null, 1)}\n`)
      console.log(`recorded ${version} ${scenario.name}`)
    }
  }
  for (const { name } of pending.keys()) console.error(`Not reproducible: ${version} ${name}`)
  return pending.size === 0
}

/** Runs the scenarios. Those that stay in their own namespace share a server, because starting one is slow. */
async function* runAll(apiServer: string, scenarios: readonly Recording[]): AsyncGenerator<[Recording, Answer[]]> {
  const batches = Map.groupBy(scenarios, (one) => (needsOwnServer(one) ? one.name : JSON.stringify(one.gates)))
  for (const batch of batches.values()) {
    const server = new RealServer({ ...batch[0]!, apiServer })
    try {
      await server.start()
      for (const scenario of batch) {
        const target = { base: server.base, control: server.control.bind(server) }
        const responses = await runScenario(scenario, target).catch((error) =>
          console.error(`${scenario.name}: ${error}`),
        )
        if (responses !== undefined) yield [scenario, JSON.parse(JSON.stringify(responses)) as Answer[]]
        await server.control('thaw', {})
      }
    } finally {
      await server.stop()
    }
  }
}

function needsOwnServer({ group, steps }: Recording): boolean {
  // The scenarios of these groups share a namespace, or count on having the server to themselves.
  if (['cache', 'sharding', 'gates', 'ungated'].includes(group)) return true
  return steps.some((step) => {
    if ('control' in step) return step.control === 'compact' || step.control === 'restart'
    // A watch from revision 1 needs a history that other scenarios have not filled.
    return 'path' in step && (!step.path.includes('/namespaces') || step.path.endsWith('watch=true&resourceVersion=1'))
  })
}
