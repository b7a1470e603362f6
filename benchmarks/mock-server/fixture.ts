// CPU of a vitest file that uses the kube fixture, against the same tests on hand-written MSW handlers. The fixture runs
// alone, with the simulated cluster and with CRDs, and several of its files run with and without isolation. It installs
// the tarballs into a temporary project, so run `pnpm build` first. `--crds` replaces the twenty CRDs with a folder that
// includes HTTPRoute.
//   pnpm exec node benchmarks/mock-server/fixture.ts [--tests 10] [--files 5] [--rounds 5] [--crds FOLDER] [--keep]
import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { formatManifests } from '../../packages/client/src/yaml.ts'
import { readOptions } from '../../scripts/options.ts'
import { packTarballs } from '../../scripts/packaging/tarballs.ts'
import { median } from '../statistics.ts'

const { values } = readOptions({
  options: {
    tests: { type: 'string', default: '10' },
    files: { type: 'string', default: '5' },
    rounds: { type: 'string', default: '5' },
    crds: { type: 'string' },
    keep: { type: 'boolean', default: false },
  },
})

const testCount = Number(values.tests)
if (!(testCount >= 2)) throw new Error(`--tests must be at least 2, got ${values.tests}`)
const fileCount = Number(values.files)
if (!(fileCount >= 2)) throw new Error(`--files must be at least 2, got ${values.files}`)

type Setup = keyof typeof SETUPS
type Scope = 'whole run' | 'worker only' | 'each further test'
type Round = Record<Setup, Record<Scope, number>>

const CRDS = new URL('../../packages/mock-server/test/fixtures/real-definitions.json.gz', import.meta.url)

const CONFIG_MAP = `
  const collection = 'https://cluster.test/api/v1/namespaces/default/configmaps'
  const object = { metadata: { name: 'a' }, data: { key: 'value' } }`

const HTTP_ROUTE = `
  const collection = 'https://cluster.test/apis/gateway.networking.k8s.io/v1/namespaces/default/httproutes'
  const object = {
    apiVersion: 'gateway.networking.k8s.io/v1',
    kind: 'HTTPRoute',
    metadata: { name: 'a' },
    spec: {
      parentRefs: [{ name: 'gateway' }],
      rules: [{ matches: [{ path: { value: '/shop' } }], backendRefs: [{ name: 'shop', port: 80 }] }],
    },
  }`

const loadInEachTest = (path: string): string => `${HTTP_ROUTE}
  import { test } from '@freshread/mock-server/vitest'
  test.beforeEach(async ({ kube }) => {
    await kube.load(new URL('${path}', import.meta.url))
  })`

const loadOnce = (path: string): string => `${HTTP_ROUTE}
  import { test } from '@freshread/mock-server/vitest'
  test.override({ kubeOptions: { load: new URL('${path}', import.meta.url) } })`

const SETUPS = {
  msw: `${CONFIG_MAP}
    import { http, HttpResponse } from 'msw'
    import { setupServer } from 'msw/node'
    import { afterEach, test } from 'vitest'
    const items = []
    setupServer(
      http.post(collection, async ({ request }) => {
        items.push(await request.json())
        return HttpResponse.json(items[0], { status: 201 })
      }),
      http.get(collection + '/a', () => HttpResponse.json(items[0])),
      http.get(collection, () => HttpResponse.json({ items })),
    ).listen()
    afterEach(() => void items.splice(0))`,
  fixture: `${CONFIG_MAP}
    import { test } from '@freshread/mock-server/vitest'`,
  cluster: `${CONFIG_MAP}
    import { test as base } from '@freshread/mock-server/vitest'
    const test = base.extend({ kubeOptions: { cluster: true } })`,
  'one-crd-in-each-test': loadInEachTest('route.yaml'),
  'one-crd-once': loadOnce('route.yaml'),
  'twenty-crds-in-each-test': loadInEachTest('crds/'),
  'twenty-crds-once': loadOnce('crds/'),
}

const TESTS = `
  import { afterAll, describe, expect } from 'vitest'
  import { writeFileSync } from 'node:fs'
  const recordCpu = (file) => afterAll(() => writeFileSync(file, JSON.stringify(process.cpuUsage())))
  const send = async (url, init) => (await fetch(url, init)).json()
  async function createGetAndList() {
    await send(collection, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(object) })
    expect(await send(collection + '/a')).toMatchObject(object)
    expect((await send(collection)).items[0]).toMatchObject(object)
  }
  describe('first', () => {
    recordCpu('first-test.json')
    test('test 1', createGetAndList)
  })
  describe('further', () => {
    recordCpu('workers/' + process.pid + '.json')
    for (let i = 2; i <= ${testCount}; i++) test('test ' + i, createGetAndList)
  })`

const CONFIG = `
  import { writeFileSync } from 'node:fs'
  process.on('exit', () => writeFileSync('runner.json', JSON.stringify(process.cpuUsage())))
  export default {}`

const folder = mkdtempSync(join(tmpdir(), 'freshread-benchmark-'))

interface Crd {
  readonly kind: string
  readonly metadata: { readonly name: string }
  readonly spec: { readonly group: string; readonly names: { readonly kind: string } }
}

/** Writes HTTPRoute, and a folder with four copies of each real CRD in different groups. */
function writeCrds(): void {
  const crds = Object.values(JSON.parse(gunzipSync(readFileSync(CRDS)).toString()) as Record<string, Crd>)
  writeFileSync(join(folder, 'route.yaml'), formatManifests(crds.filter(({ spec }) => spec.names.kind === 'HTTPRoute')))
  if (values.crds) return cpSync(values.crds, join(folder, 'crds'), { recursive: true })
  mkdirSync(join(folder, 'crds'))
  for (const suffix of ['', '.a.example', '.b.example', '.c.example']) {
    for (const { metadata, spec, ...crd } of crds) {
      const name = metadata.name + suffix
      const copy = { ...crd, metadata: { ...metadata, name }, spec: { ...spec, group: spec.group + suffix } }
      writeFileSync(join(folder, 'crds', `${name}.yaml`), formatManifests([copy]))
    }
  }
}

function install(): void {
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
  writeFileSync(join(folder, 'vitest.config.js'), CONFIG)
  for (const [name, setup] of Object.entries(SETUPS)) writeFileSync(join(folder, `${name}.test.js`), setup + TESTS)
  for (let i = 1; i <= fileCount; i++) writeFileSync(join(folder, `suite-${i}.test.js`), SETUPS.fixture + TESTS)
  writeCrds()
  mkdirSync(join(folder, 'tmp'))
  const packages = [...Object.values(packTarballs(folder)), 'msw@3', 'vitest@5']
  execFileSync('npm', ['install', '--no-audit', '--prefer-offline', ...packages], { cwd: folder })
}

function readCpuMs(file: string): number {
  const { user, system } = JSON.parse(readFileSync(join(folder, file), 'utf8')) as NodeJS.CpuUsage
  return (user + system) / 1000
}

/** Returns the CPU time of vitest's workers, and the total with its main process. */
function runVitest(...args: string[]): { worker: number; total: number } {
  const workers = join(folder, 'workers')
  mkdirSync(workers)
  // The fixture keeps its compile cache in the temporary directory.
  const env = { ...process.env, NODE_COMPILE_CACHE: undefined, TMPDIR: join(folder, 'tmp') }
  execFileSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...args], { cwd: folder, env })
  const worker = readdirSync(workers).reduce((sum, file) => sum + readCpuMs(join('workers', file)), 0)
  rmSync(workers, { recursive: true })
  return { worker, total: worker + readCpuMs('runner.json') }
}

function run(name: Setup): Record<Scope, number> {
  const { worker, total } = runVitest(`${name}.test.js`)
  return {
    'whole run': total,
    'worker only': worker,
    'each further test': (worker - readCpuMs('first-test.json')) / (testCount - 1),
  }
}

function compare(rounds: readonly Round[], scope: Scope, baseline: Setup, subject: Setup): void {
  const cpuOf = (setup: Setup): number => median(rounds.map((round) => round[setup][scope]))
  const figures = [baseline, subject].map((setup) => `${setup} ${cpuOf(setup).toFixed(1)} ms`)
  console.log(`${scope}: ${figures.join(', ')}, ${(cpuOf(subject) / cpuOf(baseline)).toFixed(2)}x`)
}

function compareIsolation(): void {
  const cpuPerFile = (flag: string): number => runVitest('suite-', '--maxWorkers=1', flag).total / fileCount
  const rounds = Array.from({ length: Number(values.rounds) }, () => ({
    isolated: cpuPerFile('--isolate'),
    shared: cpuPerFile('--no-isolate'),
  }))
  const isolated = median(rounds.map((round) => round.isolated))
  const shared = median(rounds.map((round) => round.shared))
  const figures = `isolated ${isolated.toFixed(1)} ms, not isolated ${shared.toFixed(1)} ms`
  console.log(`each of ${fileCount} files: ${figures}, ${(shared / isolated).toFixed(2)}x`)
}

try {
  install()
  console.log(`whole run with an empty compile cache: fixture ${run('fixture')['whole run'].toFixed(1)} ms`)
  const names = Object.keys(SETUPS) as Setup[]
  const runRound = (): Round => Object.fromEntries(names.map((name) => [name, run(name)])) as Round
  const rounds = Array.from({ length: Number(values.rounds) }, runRound)
  compare(rounds, 'whole run', 'msw', 'fixture')
  compare(rounds, 'worker only', 'msw', 'fixture')
  compare(rounds, 'each further test', 'msw', 'fixture')
  compare(rounds, 'each further test', 'fixture', 'cluster')
  for (const crds of ['one-crd', 'twenty-crds'] as const) {
    compare(rounds, 'whole run', `${crds}-once`, `${crds}-in-each-test`)
    compare(rounds, 'each further test', `${crds}-once`, `${crds}-in-each-test`)
  }
  compareIsolation()
} finally {
  if (values.keep) console.log(`The project is in ${folder}`)
  else rmSync(folder, { recursive: true })
}
