import { spawnSync } from 'node:child_process'
import { describe, expect, it, onTestFinished } from 'vitest'
import { captureWarnings, plainPod, startCluster } from '../../test/cluster.ts'
import { formatEntries } from '../control/journal/format.ts'
import { createKubeServer } from '../index.ts'

const RAW = '\u001b[2J\u0007\u009b\u202e'
const ESCAPED = String.raw`\u001b[2J\u0007\u009b\u202e`
const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: RAW } }

describe('control characters are escaped', () => {
  it('in a warning about a command', async () => {
    const warnings = captureWarnings()
    const { api, settled } = await startCluster()
    await api('pods').create(plainPod('a', { containers: [{ name: 'a', image: 'app', command: [`c${RAW}\nd`] }] }))
    await settled()
    expect(warnings).toEqual([expect.stringContaining(`command "c${ESCAPED}\\nd" is not simulated`)])
    expect(warnings[0]).toMatch(/^[ -~]*$/)
  })

  it('in the warnings and errors of load()', async () => {
    const warnings = captureWarnings()
    const server = createKubeServer()
    onTestFinished(() => server.close())
    await server.load({ ...configMap, metadata: { name: 'a' }, [RAW]: 1 })
    expect(warnings).toEqual([expect.stringMatching(/^[ -~]*unknown field[ -~]*$/)])
    await expect(server.load(configMap)).rejects.toThrow(`ConfigMap default/${ESCAPED}`)
  })

  it('in the request log', () => {
    const unset = { source: undefined, givenResourceVersion: undefined, waitedMs: undefined }
    const entry = { ...unset, id: 1, method: 'GET', url: `/${RAW}\n`, status: 400, reason: RAW }
    expect(formatEntries([entry])).toBe(`  #1 GET /${ESCAPED}\\n -> 400 ${ESCAPED}`)
  })

  it.each([
    ['a usage error', ['serve', `--${RAW}`]],
    ['a startup error', ['serve', '--port=0', '--token-auth-file', RAW]],
    ['the name of a missing program', ['run', '--', RAW]],
  ])('in %s', { timeout: 60_000 }, (_, args) => {
    const main = new URL('main.ts', import.meta.url).pathname
    const { stderr } = spawnSync(process.execPath, ['--conditions=@freshread/source', main, ...args])
    expect(String(stderr)).toContain(ESCAPED)
    expect(String(stderr)).toMatch(/^[ -~\n]*$/)
  })
})
