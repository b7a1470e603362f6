import { spawnSync } from 'node:child_process'
import { globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { globalAgent } from 'node:https'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { afterAll, afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { serve } from '../../packages/mock-server/src/hosts/http.ts'
import { SampleOutput } from '../../scripts/docs/sample-output.ts'
import { type Sample, samplesOf } from '../../scripts/docs/samples.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const pages = globSync(
  ['README.md', 'packages/*/README.md', 'docs/*.md', 'docs/{guides,client,testing,reference}/*.md'],
  { cwd: root },
).sort()

/** Whether a sample can run in Node without anything that the reader supplies. */
function isComplete({ code }: Sample): boolean {
  return (
    /^import .* from '@freshread\//m.test(code) &&
    !/^declare |'@freshread\/mock-server\/browser'|@vitest-environment|sessionStorage/m.test(code)
  )
}

// Write the samples inside examples/, so that they can import its dependencies. The dot hides them from other tools.
const folder = mkdtempSync(join(root, 'examples', '.readme-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** Writes a sample as a module whose line numbers are those of its page, and returns its path. */
function write({ page, line, code }: Sample): string {
  const file = join(folder, `${page.replaceAll(/\W/g, '-')}-${line}.ts`)
  writeFileSync(file, `${'\n'.repeat(line - 1)}${code}\nexport {}\n`)
  return file
}

/** The output recorder of each sample. Samples access this array through the global `sampleOutputs`. */
const outputs: SampleOutput[] = []
vi.stubGlobal('sampleOutputs', outputs)

async function run(sample: Sample): Promise<SampleOutput> {
  const output = new SampleOutput(sample.code, sample.line, `sampleOutputs[${outputs.length}].record`)
  outputs.push(output)
  await import(pathToFileURL(write({ ...sample, code: output.code })).href)
  return output
}

/** Points KUBECONFIG at a new server, so that `connect()` never finds the developer's cluster. */
async function useTemporaryCluster(): Promise<void> {
  const { kubeconfig, close } = await serve({ port: 0, cluster: true })
  writeFileSync(join(folder, 'kubeconfig'), kubeconfig)
  vi.stubEnv('KUBECONFIG', join(folder, 'kubeconfig'))
  onTestFinished(() => close())
}

/** Declares a sample's tests, and checks that they fail with every line of `error`. */
async function declareFailingSuite(sample: Sample, error: string): Promise<void> {
  let message = ''
  // Save the error's message here, because `test.fails` accepts any error and discards it after this hook.
  afterEach(({ task }) => void (message ||= task.result?.errors?.[0]?.message ?? ''))
  await run({ ...sample, page: `failing ${sample.page}`, code: sample.code.replace(/^test\(/m, 'test.fails(') })
  test('fails with the documented error', () => {
    expect(error, 'Show the error in the next code block, without a language').not.toBe('')
    for (const line of error.split('\n')) expect(message).toContain(line)
  })
}

function describeSuites(selected: readonly Sample[]): void {
  describe.each(selected)('$page, line $line', async (sample) => {
    // A reader saves each sample as its own file, so none may get the pooled connections of another.
    afterAll(() => globalAgent.destroy())
    if (sample.code.includes('// This test fails')) return declareFailingSuite(sample, sample.nextBlock)
    const output = await run(sample)
    afterAll(() => expect(output.mismatches()).toEqual([]))
  })
}

const explores = ({ code }: Sample): boolean => code.includes('@freshread/mock-server/explore')

const samples = pages.flatMap(samplesOf)
const complete = samples.filter(isComplete)
const suites = complete.filter(({ code }) => /^import .*\btest\b.*vitest'$/m.test(code))
const programs = complete.filter((sample) => !suites.includes(sample))

describe('the samples in the READMEs and docs/', () => {
  test('type-check', { timeout: 60_000 }, () => {
    writeFileSync(
      join(folder, 'tsconfig.json'),
      JSON.stringify({
        extends: join(root, 'tsconfig.base.json'),
        compilerOptions: { types: ['node'] },
        files: samples.map(write),
      }),
    )
    // Use one thread, because parallel type checkers repeat each other's work, and other tests need the cores.
    const flags = ['-p', folder, '--pretty', 'false', '--singleThreaded']
    const { stdout, stderr } = spawnSync(join(root, 'node_modules/.bin/tsc'), flags, {
      cwd: root,
      encoding: 'utf8',
    })
    // Ignore errors in the packages' sources, which have their own type check.
    const errors = stdout.split('\n').filter((line) => /^(examples\/\.readme|error)/.test(line))
    expect([...errors, stderr].join('\n')).toBe('')
  })

  test('include programs and tests that run', () => {
    expect(programs.map(({ page }) => page)).toEqual(
      expect.arrayContaining([
        'docs/everyday-tasks.md',
        'docs/testing/writing-tests.md',
        'docs/client/retries.md',
        'packages/core/README.md',
      ]),
    )
    expect(suites.map(({ page }) => page)).toEqual(
      expect.arrayContaining(['docs/testing/writing-tests.md', 'docs/testing/setup.md', 'docs/testing/explore.md']),
    )
  })

  // Run the explore() samples first, or they would capture the timers of connections that other samples leave open.
  describeSuites(suites.filter(explores))

  test.each(programs)('run: $page, line $line', { timeout: 60_000 }, async (sample) => {
    await useTemporaryCluster()
    expect((await run(sample)).mismatches()).toEqual([])
  })

  describeSuites(suites.filter((sample) => !explores(sample)))

  describe('the lag test, without the session', async () => {
    const sample = suites.find(({ code }) => code.includes('without this line'))!
    // The longer lag keeps the read stale on a slow machine.
    const code = sample.code.replace(/^.*without this line.*$/m, '').replace(/lag\(\d+\)/, 'lag(60_000)')
    await declareFailingSuite({ ...sample, code }, 'expected [] to match object')
  })
})
