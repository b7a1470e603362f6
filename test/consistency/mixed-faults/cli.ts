// Checks that calls outlast overlapping faults: `pnpm suite mixed-faults --seeds 100`.
// `--seeds 1 --from N` prints one program's requests. `--real` runs the fixed scenarios on a real kube-apiserver.
// `--long` runs programs with outages of several minutes. `--against DIRECTORY` compares those with another checkout.
import { resolve } from 'node:path'
import { systemClock } from '@freshread/client'
import { readOptions } from '../../../scripts/options.ts'
import { RealServer } from '../../support/real-server/real-server.ts'
import { CLIENTS, type ClientName } from '../wiring/senders.ts'
import { violationsOf } from './judge.ts'
import { alwaysWaiting, longProgramOf, outageViolationsOf } from './long-outages.ts'
import { type Cluster, type History, play, playOnMock } from './play.ts'
import { type Program, programOf } from './program.ts'
import { SCENARIOS } from './scenarios.ts'

const REAL_NOISE_MS = 20

const { values } = readOptions({
  options: {
    seeds: { type: 'string', default: '100' },
    from: { type: 'string', default: '0' },
    real: { type: 'boolean', default: false },
    long: { type: 'boolean', default: false },
    against: { type: 'string' },
  },
})
const [seeds, from] = [Number(values.seeds), Number(values.from)]
if (!Number.isInteger(seeds) || !Number.isInteger(from))
  throw new TypeError(`--seeds and --from must be integers, got ${values.seeds} and ${values.from}`)

const total = { calls: 0, failed: 0, violations: 0 }
await (values.real ? runOnRealServer() : runOnMock())
console.log(total)
process.exitCode = total.violations > 0 ? 1 : 0

async function runOnMock(): Promise<void> {
  for (let seed = from; seed < from + seeds; seed++) {
    for (const client of CLIENTS) {
      const program = values.long ? longProgramOf(seed) : programOf(seed)
      const history = await playOnMock(client, program)
      if (seeds === 1) print(history)
      const ofOutages = values.long ? outageViolationsOf(history, await playReference(client, program)) : []
      report(`seed ${seed}, ${client}`, history, [...violationsOf(history), ...ofOutages])
    }
  }
}

async function playReference(client: ClientName, program: Program): Promise<History> {
  if (!values.against) return alwaysWaiting(() => playOnMock(client, program))
  const other = (await import(resolve(values.against, 'test/consistency/mixed-faults/play.ts'))) as {
    readonly playOnMock: typeof playOnMock
  }
  return other.playOnMock(client, program)
}

async function runOnRealServer(): Promise<void> {
  const server = new RealServer()
  const clients: readonly ClientName[] = ['fetch', 'axios', 'KubeClient']
  await server.start()
  try {
    for (const [index, [name, program]] of Object.entries(SCENARIOS).entries()) {
      // The clients share the scenario's stall, so they run side by side.
      const runs = clients.map(async (client) => {
        const cluster = await clusterOn(server, `${client.toLowerCase()}-${index}`)
        const history = await play(client, program, cluster)
        report(`${name}, ${client}`, history, violationsOf(history, REAL_NOISE_MS))
      })
      await Promise.all(runs)
      console.log(`${name}:`, total)
    }
  } finally {
    await server.stop()
  }
}

async function clusterOn(server: RealServer, namespace: string): Promise<Cluster> {
  const headers = { 'content-type': 'application/json' }
  const body = JSON.stringify({ metadata: { name: namespace } })
  await fetch(`${server.base}/api/v1/namespaces`, { method: 'POST', headers, body })
  return {
    clock: systemClock,
    namespace,
    control: (action) => server.control(action, {}),
    handle(request) {
      const { pathname, search } = new URL(request.url)
      return fetch(server.base + pathname + search, request)
    },
  }
}

function report(subject: string, history: History, violations: readonly string[]): void {
  for (const violation of violations) console.log(`${subject}: ${violation}`)
  total.calls += history.calls.length
  total.failed += history.calls.filter(({ failure }) => failure).length
  total.violations += violations.length
}

function print({ program, attempts }: History): void {
  console.log(program.faults)
  for (const { call, method, url, sentMs, status, fault } of attempts)
    console.log(`${sentMs} ms, call ${call}: ${method} ${url.pathname}${url.search} ${status ?? fault ?? 'aborted'}`)
}
