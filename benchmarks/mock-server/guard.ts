// The CPU time that the guard adds to a process's other traffic. Each round runs the same requests with Node's own write
// method and with the guard's, in alternating order. The server is in another process, so its time does not count.
// Run `pnpm build` first.
//   pnpm exec node benchmarks/mock-server/guard.ts [--rounds 15]
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { Agent, request } from 'node:http'
import { Socket } from 'node:net'
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { createKubeServer } from '@freshread/mock-server'
import { kubeHandlers } from '@freshread/mock-server/msw'
import { readOptions } from '../../scripts/options.ts'
import { formatQuartiles } from '../statistics.ts'

const { values } = readOptions({ options: { rounds: { type: 'string', default: '15' } } })

const SERVER = `http.createServer((request, response) => request.resume().on('end', () => response.end()))
  .listen(0, '127.0.0.1', function () { console.log(String(this.address().port)) })
  process.stdin.resume().on('close', () => process.exit())`
const child = spawn(process.execPath, ['-e', SERVER])
const port = Number(String(await once(child.stdout, 'data')))
const agent = new Agent({ keepAlive: true })

const unguarded: unknown = Reflect.get(Socket.prototype, '_writeGeneric')
const server = createKubeServer()
kubeHandlers(server, { baseUrl: 'https://cluster.test' })
// This is the sign that msw 3 has listened. MSW's own wrappers of sockets would hide the guard's cost.
Reflect.set(globalThis, '__MSW_INTERCEPTORS_REGISTRY', new Map([[Symbol(), {}]]))
const guarded: unknown = Reflect.get(Socket.prototype, '_writeGeneric')

async function send(path: string, body: readonly Buffer[] = []): Promise<void> {
  const outgoing = request({ host: '127.0.0.1', port, path, agent, method: body.length > 0 ? 'POST' : 'GET' })
  if (body.length > 0) Readable.from(body).pipe(outgoing)
  else outgoing.end()
  await text((await once(outgoing, 'response'))[0])
}

async function sendMany(path: string): Promise<void> {
  for (let count = 0; count < 1000; count++) await send(path)
}

const upload = Array<Buffer>(4096).fill(Buffer.alloc(65_536, 'a'))
const WORKLOADS = {
  'An upload of 256 MiB, in chunks of 64 KiB': () => send('/upload', upload),
  '1,000 small requests': () => sendMany('/orders'),
  '1,000 Kubernetes requests beside baseUrl': () => sendMany('/api/v1/namespaces/default/pods'),
}

async function cpuOf(write: unknown, run: () => Promise<void>): Promise<number> {
  Reflect.set(Socket.prototype, '_writeGeneric', write)
  const before = process.cpuUsage()
  await run()
  const { user, system } = process.cpuUsage(before)
  return user + system
}

for (const [name, run] of Object.entries(WORKLOADS)) {
  for (const write of [unguarded, guarded]) await cpuOf(write, run)
  const ratios: number[] = []
  for (let round = 0; round < Number(values.rounds); round++) {
    const times = new Map<unknown, number>()
    for (const write of round % 2 ? [guarded, unguarded] : [unguarded, guarded])
      times.set(write, await cpuOf(write, run))
    ratios.push(times.get(guarded)! / times.get(unguarded)!)
  }
  console.log(`${name}: ${formatQuartiles(ratios, 2)} times the CPU without the guard`)
}
agent.destroy()
child.kill()
await server.close()
