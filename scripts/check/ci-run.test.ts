// Runs `.ci/run` with stand-ins for pnpm and apt, which only print their arguments.
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { ROOT } from '../packaging/workspace.ts'

const FIND_BROWSER = 'exec node test/support/browser/index.ts'
const CHANGED_TESTS = 'exec node test/compatibility/changed-tests/main.ts run'

/** `failing` is the pnpm command that fails. */
function run(args: readonly string[], { failing = '', isRoot = false } = {}) {
  const bin = mkdtempSync(join(tmpdir(), 'freshread-ci-'))
  onTestFinished(() => rmSync(bin, { recursive: true }))
  for (const name of ['bash', 'dirname', 'mktemp', 'rm']) {
    symlinkSync(execFileSync('bash', ['-c', `command -v ${name}`], { encoding: 'utf8' }).trim(), join(bin, name))
  }
  const standIns = {
    npx: `shift 2; echo "pnpm: $*"; echo "requires $FRESHREAD_REQUIRE for $*"; [[ $* != "${failing}" ]]`,
    'apt-get': 'echo "apt-get: $*"',
    id: `echo ${isRoot ? 0 : 1000}`,
  }
  for (const [name, code] of Object.entries(standIns)) {
    writeFileSync(join(bin, name), `#!/usr/bin/env bash\n${code}\n`, { mode: 0o755 })
  }
  const { status, stdout } = spawnSync(join(ROOT, '.ci/run'), args, { env: { PATH: bin }, encoding: 'utf8' })
  const commands = stdout.match(/(?<=^pnpm: ).*/gm) ?? []
  return { status, stdout, tasks: commands.filter((command) => command !== FIND_BROWSER) }
}

test('without an argument, runs the quick checks, the selected slow tests and the build', () => {
  expect(run([])).toMatchObject({
    status: 0,
    tasks: ['install --frozen-lockfile', 'check quick', 'test', CHANGED_TESTS, 'build', 'check --no-build built'],
  })
})

test('all runs each task of every stage once', () => {
  const stages = new Set(['source', 'built', 'releases'].flatMap((stage) => run([stage]).tasks))
  expect(run(['all'])).toMatchObject({ status: 0, tasks: [...stages] })
})

test.each([
  ['source', ['check quick', 'test', 'test:slow', 'suite cluster', 'suite correct-programs']],
  ['built', ['build', 'check built', 'suite kubeconfig', 'check installs', 'check pages']],
  ['releases', ['build', 'check releases']],
])('the %s stage runs whole', (stage, expected) => {
  const { status, tasks } = run([stage])
  const names = tasks.slice(1).map((task) => task.replace('--no-build ', '').split(' ', 2).join(' '))
  expect({ status, names }).toEqual({ status: 0, names: expected })
})

test.each(['test', CHANGED_TESTS, 'check --no-build built'])('stops and fails if pnpm %s fails', (failing) => {
  const { status, stdout, tasks } = run([], { failing })
  expect(status).toBe(1)
  expect(tasks.at(-1)).toBe(failing)
  expect(stdout).toContain(`FAILED: pnpm ${failing}`)
})

test('as root on a fresh machine, installs the tools and requires them for the slow tests', () => {
  const { status, stdout } = run([], { failing: FIND_BROWSER, isRoot: true })
  expect(status).toBe(0)
  expect(stdout).toMatch(/^apt-get: install .* chromium firefox-esr webkit2gtk-driver prometheus xvfb$/m)
  expect(stdout).toContain(`requires chromium,firefox,webkit,promtool for ${CHANGED_TESTS}`)
})

test.each([[['everything']], [['source', 'built']]])('rejects the arguments %j', (args) => {
  expect(run(args)).toMatchObject({ status: 2, tasks: [] })
})
