// Measures how long each client's calls take to fail while the server stays down.
import type { Target } from './clients.ts'
import type { Cluster } from './cluster.ts'
import { CONTENDERS, FRESHREAD } from './contenders.ts'
import type { Report } from './traffic.ts'
import { call, counterFor } from './workload.ts'

const ID = 'long-outage'
const QUICK_SECONDS = 0.5

/** Kills the primary, and starts it once two calls of each client have failed. */
export async function timeFailures(cluster: Cluster, target: Target): Promise<Report> {
  await cluster.create([counterFor(ID)])
  const programs = Object.entries(CONTENDERS).map(([name, create]) => ({ name, ...create(target) }))
  let rows: { name: string; 'first failure (s)': number; 'next failure (s)': number }[] = []
  const secondsToFail = async ({ client }: (typeof programs)[number]): Promise<number> => {
    const startedAt = performance.now()
    await call(client, 'read', ID)
    return Math.round((performance.now() - startedAt) / 10) / 100
  }
  const onStopped = async (): Promise<void> => {
    rows = await Promise.all(
      programs.map(async (program) => ({
        name: program.name,
        'first failure (s)': await secondsToFail(program),
        'next failure (s)': await secondsToFail(program),
      })),
    )
  }
  try {
    await cluster.primary.restart({ signal: 'SIGKILL', onStopped })
    const nextSeconds = rows.find(({ name }) => name === FRESHREAD)!['next failure (s)']
    const { error } = await call(programs.find(({ name }) => name === FRESHREAD)!.client, 'increment', ID)
    const violations = [
      nextSeconds > QUICK_SECONDS && `${FRESHREAD} waited again, for ${nextSeconds} s`,
      !!error && `${FRESHREAD} failed after the recovery: ${String(error)}`,
    ]
    return { rows, violations: violations.filter((violation) => violation !== false) }
  } finally {
    for (const program of programs) await program.close?.()
  }
}
