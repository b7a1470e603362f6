// CPU of a vitest file that uses the kube fixture, against the same tests on hand-written MSW handlers, and of each test
// after the first with and without the simulated cluster. It installs the tarballs into a temporary project, so run
// `pnpm build` first.
//   pnpm exec node benchmarks/mock-server/fixture.ts [--tests 10] [--rounds 5] [--keep]
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readOptions } from '../../scripts/options.ts'
import { packTarballs } from '../../scripts/packaging/tarballs.ts'
import { median } from '../statistics.ts'

const { values } = readOptions({
  options: {
    tests: { type: 'string', default: '10' },
    rounds: { type: 'string', default: '5' },
    keep: { type: 'boolean', default: false },
  },
})

const testCount = Number(values.tests)
if (!(testCount >= 2)) throw new Error(`--tests must be at least 2, got ${values.tests}`)

type Setup = keyof typeof SETUPS
type Scope = 'whole run' | 'worker only' | 'each further test'
type Round = Record<Setup, Record<Scope, number>>

const MAPS = 'https://cluster.test/api/v1/namespaces/default/configmaps'

const SETUPS = {
  msw: `
    import { http, HttpResponse } from 'msw'
    import { setupServer } from 'msw/node'
    import { afterEach, test } from 'vitest'
    const items = []
    setupServer(
      http.post('${MAPS}', async ({ request }) => {
        items.push(await request.json())
        return HttpResponse.json(items[0], { status: 201 })
      }),
      http.get('${MAPS}/a', () => HttpResponse.json(items[0])),
      http.get('${MAPS}', () => HttpResponse.json({ items })),
    ).listen()
    afterEach(() => void items.splice(0))`,
  fixture: `import { test } from '@freshread/mock-server/vitest'`,
  cluster: `
    import { test as base } from '@freshread/mock-server/vitest'
    const test = base.extend({ kubeOptions: { cluster: true } })`,
}

const TESTS = `
  import { afterAll, describe, expect } from 'vitest'
  import { writeFileSync } from 'node:fs'
  const recordCpu = (file) => afterAll(() => writeFileSync(file, JSON.stringify(process.cpuUsage())))
  const send = async (url, init) => (await fetch(url, init)).json()
  async function createGetAndList() {
    const map = { metadata: { name: 'a' }, data: { key: 'value' } }
    await send('${MAPS}', { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(map) })
    expect(await send('${MAPS}/a')).toMatchObject(map)
    expect((await send('${MAPS}')).items[0]).toMatchObject(map)
  }
  describe('first', () => {
    recordCpu('first-test.json')
    test('test 1', createGetAndList)
  })
  describe('further', () => {
    recordCpu('worker.json')
    for (let i = 2; i <= ${testCount}; i++) test('test ' + i, createGetAndList)
  })`

const CONFIG = `
  import { writeFileSync } from 'node:fs'
  process.on('exit', () => writeFileSync('runner.json', JSON.stringify(process.cpuUsage())))
  export default {}`

const folder = mkdtempSync(join(tmpdir(), 'freshread-benchmark-'))

function install(): void {
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
  writeFileSync(join(folder, 'vitest.config.js'), CONFIG)
  for (const [name, setup] of Object.entries(SETUPS)) writeFileSync(join(folder, `${name}.test.js`), setup + TESTS)
  const packages = [...Object.values(packTarballs(folder)), 'msw@3', 'vitest@5']
  execFileSync('npm', ['install', '--no-audit', '--prefer-offline', ...packages], { cwd: folder })
}

function readCpuMs(file: string): number {
  const { user, system } = JSON.parse(readFileSync(join(folder, file), 'utf8')) as NodeJS.CpuUsage
  return (user + system) / 1000
}

function run(name: Setup): Record<Scope, number> {
  const env = { ...process.env, NODE_COMPILE_CACHE: undefined }
  execFileSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', `${name}.test.js`], { cwd: folder, env })
  const worker = readCpuMs('worker.json')
  return {
    'whole run': worker + readCpuMs('runner.json'),
    'worker only': worker,
    'each further test': (worker - readCpuMs('first-test.json')) / (testCount - 1),
  }
}

function compare(rounds: readonly Round[], scope: Scope, baseline: Setup, subject: Setup): void {
  const cpuOf = (setup: Setup): number => median(rounds.map((round) => round[setup][scope]))
  const figures = [baseline, subject].map((setup) => `${setup} ${cpuOf(setup).toFixed(1)} ms`)
  console.log(`${scope}: ${figures.join(', ')}, ${(cpuOf(subject) / cpuOf(baseline)).toFixed(2)}x`)
}

try {
  install()
  const rounds = Array.from({ length: Number(values.rounds) }, () => ({
    msw: run('msw'),
    fixture: run('fixture'),
    cluster: run('cluster'),
  }))
  compare(rounds, 'whole run', 'msw', 'fixture')
  compare(rounds, 'worker only', 'msw', 'fixture')
  compare(rounds, 'each further test', 'msw', 'fixture')
  compare(rounds, 'each further test', 'fixture', 'cluster')
} finally {
  if (values.keep) console.log(`The project is in ${folder}`)
  else rmSync(folder, { recursive: true })
}
