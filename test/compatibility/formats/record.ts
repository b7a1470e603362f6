// Records the stored formats of a release by running that release's own build.
//   FRESHREAD_ETCD=$(.ci/install-etcd) node test/compatibility/formats/record.ts REVISION BUILT_CHECKOUT
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import type * as Etcd from '../../../packages/core/src/etcd.ts'
import { runEtcd } from '../../support/real-server/run-etcd.ts'
import type * as Explore from '../../../packages/mock-server/src/explore/explore.ts'
import type * as Server from '../../../packages/mock-server/src/index.ts'
import type * as Link from '../../../packages/page/src/lab/link.ts'
import type * as Scenarios from '../../../packages/page/src/lab/scenarios.ts'
import { releaseFile } from '../releases.ts'
import { fragileProgram } from './explored-program.ts'
import { workload } from './workload.ts'

const [release = '', checkout = ''] = process.argv.slice(2)
const etcdBinary = process.env['FRESHREAD_ETCD']
if (checkout === '' || etcdBinary === undefined) {
  throw new Error(
    'Usage: FRESHREAD_ETCD=path/to/etcd node test/compatibility/formats/record.ts REVISION BUILT_CHECKOUT',
  )
}

mkdirSync(releaseFile(release, ''), { recursive: true })
const etcd = await runEtcd(etcdBinary)
try {
  await recordStorage(etcd.endpoint)
} finally {
  await etcd.stop()
}
// The first release had neither explore() nor the lab.
if (existsSync(resolve(checkout, 'packages/page'))) {
  await recordSchedules()
  await recordLabLinks()
}

function importReleased<T>(path: string): Promise<T> {
  return import(pathToFileURL(resolve(checkout, 'packages', path)).href)
}

function save(name: string, records: readonly unknown[]): void {
  writeFileSync(releaseFile(release, name), records.map((record) => `${JSON.stringify(record)}\n`).join(''))
}

async function recordStorage(endpoint: string): Promise<void> {
  const { EtcdKV } = await importReleased<typeof Etcd>('core/dist/etcd.mjs')
  const { createKubeServer } = await importReleased<typeof Server>('mock-server/dist/index.mjs')
  const storage = await EtcdKV.connect({ endpoints: [endpoint] })
  const server = createKubeServer({ storage })
  for (const { method, path, body, contentType = 'application/json' } of workload()) {
    const init = { method, headers: { 'content-type': contentType }, body: JSON.stringify(body) }
    const response = await server.fetch(`http://localhost${path}`, init)
    if (!response.ok) console.error(`Not stored: ${method} ${path} returned ${response.status}`)
    // On etcd, a CRD is established asynchronously.
    if (path.endsWith('/customresourcedefinitions')) await setTimeout(2000)
  }
  save('dump.jsonl', await server.dump())
  const { kvs } = await storage.range({ start: '/', end: '~' })
  save(
    'etcd.jsonl',
    kvs.map(({ key, value }) => ({ key, value: value.text })),
  )
  await server.close()
  await storage.close()
}

async function recordSchedules(): Promise<void> {
  const { explore } = await importReleased<typeof Explore>('mock-server/dist/explore/explore.mjs')
  const records: object[] = []
  for (const fault of ['stale', 'replica', 'crash', 'conflict', 'notYet', 'unavailable', 'lost'] as const) {
    await explore({ ...fragileProgram(), schedules: { faults: [fault] } }).catch(({ message }: Error) =>
      records.push({ schedule: /only: '(.*)'/.exec(message)![1], failure: message.split('\n')[0] }),
    )
  }
  save('schedules.jsonl', records)
}

async function recordLabLinks(): Promise<void> {
  const { shownOf, toLink } = await importReleased<typeof Link>('page/src/lab/link.ts')
  const { SCENARIOS } = await importReleased<typeof Scenarios>('page/src/lab/scenarios.ts')
  const edits = { code: "log('a/b 100% ü')\n", meanwhile: '1 thaw', schedule: '2 stale, 3 unavailable' }
  const opened = [
    ...Object.keys(SCENARIOS).map((scenario) => ({ scenario, client: 'axios' as const })),
    ...(['fetch', 'client-node'] as const).map((client) => ({ scenario: 'controller', client, ...edits })),
  ]
  save(
    'lab-links.jsonl',
    opened.map((opens) => ({ link: toLink({ ...shownOf(opens.scenario, opens.client), ...opens }), opens })),
  )
}
