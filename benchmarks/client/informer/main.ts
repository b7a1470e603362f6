// CPU and memory of informers that load N pods and then receive N/10 updates, compared with client-node's informer.
//   node --conditions=@freshread/source benchmarks/client/informer/main.ts [--pods 10000,100000] [--rounds 3] [--only NAME]
// Each informer runs in its own process. The server generates pods as it sends them, and is not measured.
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { type IncomingMessage, createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Readable } from 'node:stream'
import { parseArgs, promisify } from 'node:util'
import { pod } from './pod.ts'

const { values } = parseArgs({
  options: {
    pods: { type: 'string', default: '10000,100000' },
    rounds: { type: 'string', default: '3' },
    only: { type: 'string', default: 'client-node,watch-list,list,metadata-only,cache' },
  },
})

function* listBody(count: number, query: URLSearchParams, metadataOnly: boolean): Generator<string> {
  const start = Number(query.get('continue'))
  const end = Math.min(count, start + Number(query.get('limit') ?? count))
  const metadata = { resourceVersion: String(count), ...(end < count && { continue: String(end) }) }
  yield `{"kind":"PodList","apiVersion":"v1","metadata":${JSON.stringify(metadata)},"items":[`
  for (let index = start; index < end; index++) {
    const item = { ...pod(index, index + 1, metadataOnly), kind: undefined, apiVersion: undefined }
    yield (index > start ? ',' : '') + JSON.stringify(item)
  }
  yield ']}'
}

function* watchBody(count: number, query: URLSearchParams, metadataOnly: boolean): Generator<string> {
  const event = (type: string, object: object): string => `${JSON.stringify({ type, object })}\n`
  if (query.has('sendInitialEvents')) {
    for (let index = 0; index < count; index++) yield event('ADDED', pod(index, index + 1, metadataOnly))
    yield event('BOOKMARK', {
      metadata: { resourceVersion: String(count), annotations: { 'k8s.io/initial-events-end': 'true' } },
    })
  }
  for (let index = 0; index < count / 10; index++) yield event('MODIFIED', pod(index, count + index + 1, metadataOnly))
}

async function measure(informer: string, count: number): Promise<{ cpuMs: number }> {
  const server = createServer(({ url, headers }: IncomingMessage, response) => {
    const query = new URL(url!, 'http://localhost').searchParams
    const isWatch = query.has('watch')
    const body = (isWatch ? watchBody : listBody)(count, query, /PartialObjectMetadata/.test(headers.accept ?? ''))
    Readable.from(body).pipe(response.setHeader('content-type', 'application/json'), { end: !isWatch })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const flags = [...process.execArgv, '--expose-gc', '--max-old-space-size=4096']
  try {
    const { stdout } = await promisify(execFile)(process.execPath, [
      ...flags,
      `${import.meta.dirname}/measure.ts`,
      informer,
      url,
      String(count),
    ])
    return JSON.parse(stdout) as { cpuMs: number }
  } finally {
    server.close()
  }
}

for (const count of values.pods.split(',').map(Number)) {
  const medians: Record<string, unknown> = {}
  for (const informer of values.only.split(',')) {
    const rounds = []
    for (let round = 0; round < Number(values.rounds); round++) rounds.push(await measure(informer, count))
    medians[informer] = rounds.sort((a, b) => a.cpuMs - b.cpuMs)[Math.floor(rounds.length / 2)]
  }
  console.log(`${count} pods of ${JSON.stringify(pod(0, 1, false)).length} bytes`)
  console.table(medians)
}
