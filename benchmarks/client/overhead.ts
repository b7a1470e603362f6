// Client CPU time per GET and list over loopback, with and without a session. The server runs in another process.
//   node --conditions=@freshread/source benchmarks/client/overhead.ts [--rounds 21] [--requests 300] [--only 'fetch get']
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { FreshReadSession } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { create } from 'axios'
import { readOptions } from '../../scripts/options.ts'

type Get = () => Promise<unknown>

const WARM_UP_ROUNDS = 10

const { values } = readOptions({
  options: {
    rounds: { type: 'string', default: '21' },
    requests: { type: 'string', default: '300' },
    only: { type: 'string', default: '' },
  },
})
const server = fork(new URL('object-server.ts', import.meta.url))
const [port] = (await once(server, 'message')) as [number]
const collection = `http://127.0.0.1:${port}/api/v1/namespaces/default/configmaps`
const init = { headers: { authorization: 'Bearer benchmark' } }

const session = new FreshReadSession()
const plainAxios = create({ ...init, proxy: false })
const sessionAxios = create({ ...init, proxy: false })
attachFreshRead(sessionAxios, new FreshReadSession())

for (const [verb, url] of Object.entries({ get: `${collection}/settings`, list: collection })) {
  await compare(
    `fetch ${verb}`,
    async () => (await fetch(url, init)).json(),
    async () => (await session.fetch(url, init)).json(),
  )
  await compare(
    `axios ${verb}`,
    () => plainAxios.get(url),
    () => sessionAxios.get(url),
  )
}
server.disconnect()

/** Alternates the two, so that each ratio compares batches that ran under the same load. */
async function compare(name: string, plain: Get, withSession: Get): Promise<void> {
  if (!name.includes(values.only)) return
  // A list costs several times as much as an object.
  const count = Math.ceil(Number(values.requests) / (name.endsWith('list') ? 5 : 1))
  const baselines: number[] = []
  const ratios: number[] = []
  for (let round = -WARM_UP_ROUNDS; round < Number(values.rounds); round++) {
    const baseline = await cpuMicroseconds(plain, count)
    const measured = await cpuMicroseconds(withSession, count)
    if (round < 0) continue
    baselines.push(baseline)
    ratios.push(measured / baseline)
  }
  const [low, median, high] = [0.25, 0.5, 0.75].map((fraction) => quantile(ratios, fraction).toFixed(2))
  console.log(
    `${name}: ${quantile(baselines, 0.5).toFixed(0)} µs; with a session ${median}x (quartiles ${low}, ${high})`,
  )
}

async function cpuMicroseconds(get: Get, count: number): Promise<number> {
  const before = process.cpuUsage()
  for (let i = 0; i < count; i++) await get()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / count
}

function quantile(samples: readonly number[], fraction: number): number {
  return samples.toSorted((a, b) => a - b)[Math.round((samples.length - 1) * fraction)]!
}
