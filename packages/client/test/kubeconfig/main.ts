// Usage: pnpm suite kubeconfig [--runtime EXECUTABLE]... [PART OF A CASE'S NAME]...
// Gives each kubeconfig to kubectl and to the built connect(), and compares what loopback servers receive. Needs openssl.
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { types } from 'node:util'
import { externalTool } from '../../../../test/support/external-tool.ts'
import { readOptions } from '../../../../scripts/options.ts'
import type { Case, Observation } from './case.ts'
import { createCertificates } from './certificates.ts'
import { fileCases } from './file-cases.ts'
import { proxyCases, serverCases } from './network-cases.ts'
import { runClient, runKubectl } from './run-case.ts'
import { startServers } from './servers.ts'
import { authProviderCases, execCases, userCases } from './user-cases.ts'

const { values, positionals: filters } = readOptions({
  allowPositionals: true,
  options: { runtime: { type: 'string', multiple: true, default: [process.execPath] } },
})
const kubectl = externalTool('kubectl')
const directory = mkdtempSync(join(tmpdir(), 'freshread-certificates-'))
const certificates = createCertificates(directory)
rmSync(directory, { recursive: true })
const servers = await startServers(certificates)
const setup = { certificates, ports: servers.ports }
const cases = [fileCases, userCases, execCases, authProviderCases, serverCases, proxyCases]
  .flatMap((create) => Object.entries(create(setup)))
  .filter(([name]) => filters.length === 0 || filters.some((part) => name.includes(part)))
assert.ok(cases.length > 0, `No case matches ${filters.join(', ')}`)

const counts = { 'same as kubectl': 0, 'different on purpose': 0, 'not compared': 0, failed: 0 }
for (const [name, testCase] of cases) {
  const reference = kubectl && !testCase.action ? await observe(runKubectl(kubectl, setup, testCase)) : undefined
  for (const runtime of values.runtime) {
    try {
      counts[await check(testCase, runtime, reference)]++
    } catch (error) {
      console.error(`FAILED ${name} (${runtime}): ${(error as Error).message}`)
      counts.failed++
      process.exitCode = 1
    }
  }
}
console.log(counts)

async function check(
  testCase: Case,
  runtime: string,
  reference: Observation | undefined,
): Promise<keyof typeof counts> {
  const ours = await observe(runClient(runtime, setup, testCase))
  const limit = testCase.limits?.[basename(runtime)]
  assertIncludes(ours, { exitCode: undefined, ...(limit ?? testCase.expected) })
  if (!reference || limit) return 'not compared'
  if (testCase.kubectl) {
    assertIncludes(reference, testCase.kubectl)
    return 'different on purpose'
  }
  assert.deepEqual(comparable(ours), comparable(reference))
  return 'same as kubectl'
}

async function observe(run: Promise<Observation>): Promise<Observation> {
  return { ...(await run), proxy: servers.takeProxyUse() }
}

/** Prepares a result for comparison with kubectl's, by dropping message text and the saved kubeconfig. */
function comparable({ stderr: _stderr, kubeconfig: _kubeconfig, ...observation }: Observation): unknown {
  return observation['error'] ? 'rejected' : observation
}

function assertIncludes(actual: Observation, expected: Observation): void {
  for (const [name, value] of Object.entries(expected)) {
    const message = `expected ${name} ${String(value)} in ${JSON.stringify({ ...actual, kubeconfig: undefined })}`
    if (types.isRegExp(value)) assert.match(String(actual[name] ?? ''), value, message)
    else assert.deepEqual(actual[name], value, message)
  }
}
