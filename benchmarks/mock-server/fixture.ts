// CPU of a vitest file that uses the kube fixture, against the same tests on hand-written MSW handlers. It installs the
// tarballs into a temporary project, so run `pnpm build` first.
//   node benchmarks/mock-server/fixture.ts [--tests 10] [--rounds 5] [--keep]
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readOptions } from '../../scripts/options.ts'
import { packTarballs } from '../../scripts/packaging/tarballs.ts'

const { values } = readOptions({
  options: {
    tests: { type: 'string', default: '10' },
    rounds: { type: 'string', default: '5' },
    keep: { type: 'boolean', default: false },
  },
})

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
}

const TESTS = `
  import { afterAll, expect } from 'vitest'
  import { writeFileSync } from 'node:fs'
  afterAll(() => writeFileSync('worker.json', JSON.stringify(process.cpuUsage())))
  const send = async (url, init) => (await fetch(url, init)).json()
  for (let i = 0; i < ${Number(values.tests)}; i++) test('creates, gets and lists ' + i, async () => {
    const map = { metadata: { name: 'a' }, data: { key: 'value' } }
    await send('${MAPS}', { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(map) })
    expect(await send('${MAPS}/a')).toMatchObject(map)
    expect((await send('${MAPS}')).items).toMatchObject([map])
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

function run(name: keyof typeof SETUPS): Record<'whole run' | 'worker only', number> {
  const env = { ...process.env, NODE_COMPILE_CACHE: undefined }
  execFileSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', `${name}.test.js`], { cwd: folder, env })
  const worker = readCpuMs('worker.json')
  return { 'whole run': worker + readCpuMs('runner.json'), 'worker only': worker }
}

const median = (numbers: readonly number[]): number => numbers.toSorted((a, b) => a - b)[numbers.length >> 1]!

try {
  install()
  const rounds = Array.from({ length: Number(values.rounds) }, () => ({ msw: run('msw'), fixture: run('fixture') }))
  for (const scope of ['whole run', 'worker only'] as const) {
    const msw = median(rounds.map((round) => round.msw[scope]))
    const fixture = median(rounds.map((round) => round.fixture[scope]))
    console.log(`${scope}: MSW ${msw.toFixed(0)} ms, fixture ${fixture.toFixed(0)} ms, ${(fixture / msw).toFixed(2)}x`)
  }
} finally {
  if (values.keep) console.log(`The project is in ${folder}`)
  else rmSync(folder, { recursive: true })
}
