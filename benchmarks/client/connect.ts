// CPU time of connect() and of @kubernetes/client-node: a whole process with one GET, and each further GET, over TLS.
//   pnpm build && node --conditions=@freshread/source benchmarks/client/connect.ts [--rounds 5] [--requests 1000]
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { serve } from '@freshread/mock-server/http'
import { readOptions } from '../../scripts/options.ts'

type Sample = Record<'start' | 'get', number>

const FRESHREAD = `
  import { connect } from '@freshread/client/node'
  const namespaces = connect().resource('v1', 'namespaces')
  const get = () => namespaces.get('default')`
const CLIENT_NODE = `
  import { CoreV1Api, KubeConfig } from '@kubernetes/client-node'
  const config = new KubeConfig()
  config.loadFromDefault()
  const core = config.makeApiClient(CoreV1Api)
  const get = () => core.readNamespace({ name: 'default' })`

const { values } = readOptions({
  options: { rounds: { type: 'string', default: '5' }, requests: { type: 'string', default: '1000' } },
})
const directory = mkdtempSync(join(tmpdir(), 'freshread-benchmark-'))
const env = { HOME: directory, KUBECONFIG: join(directory, 'kubeconfig') }
const { kubeconfig, close } = await serve({ port: 0, tls: true })
writeFileSync(env.KUBECONFIG, kubeconfig)

const ours: Sample[] = []
const theirs: Sample[] = []
for (let round = 0; round < Number(values.rounds); round++) {
  ours.push(await measure(FRESHREAD))
  theirs.push(await measure(CLIENT_NODE))
}
for (const name of ['start', 'get'] as const) {
  const [own, other] = [median(ours, name), median(theirs, name)]
  console.log(`${name}: ${own.toFixed(2)} ms; client-node ${other.toFixed(2)} ms; ratio ${(own / other).toFixed(2)}`)
}
await close()
rmSync(directory, { recursive: true })

async function measure(setUp: string): Promise<Sample> {
  const requests = Number(values.requests)
  const program = `${setUp}
    const cpuMs = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000
    await get()
    const start = cpuMs()
    for (let i = 0; i < ${requests}; i++) await get()
    console.log(JSON.stringify({ start, get: (cpuMs() - start) / ${requests} }))`
  const args = ['--input-type=module', '--eval', program]
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname, env })
  return JSON.parse(stdout) as Sample
}

function median(samples: readonly Sample[], name: keyof Sample): number {
  return samples.map((sample) => sample[name]).sort((a, b) => a - b)[samples.length >> 1]!
}
