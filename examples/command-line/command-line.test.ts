import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { createKubeServer } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { afterAll, expect, it } from 'vitest'

const server = createKubeServer({ cluster: { images: { app: { files: { '/etc/app.conf': 'port = 8080\n' } } } } })
await server.load(`
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 0
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: app }] }
---
apiVersion: v1
kind: Pod
metadata: { name: worker }
spec: { containers: [{ name: main, image: app }, { name: sidecar, image: app }] }
`)
await server.cluster.settled()
const served = await serve({ server, port: 0 })
const home = mkdtempSync(join(tmpdir(), 'freshread-'))
const kubeconfig = join(home, 'kubeconfig')
writeFileSync(kubeconfig, served.kubeconfig)

afterAll(async () => {
  await served.close()
  await server.close()
  rmSync(home, { recursive: true })
})

/** Runs the program, and returns the rows that it prints. */
async function run(...args: string[]): Promise<string[][]> {
  const program = ['--conditions=@freshread/source', join(import.meta.dirname, 'main.ts')]
  const env = { HOME: home, KUBECONFIG: kubeconfig }
  const { stdout } = await promisify(execFile)(process.execPath, [...program, ...args], { cwd: home, env })
  return stdout
    .trimEnd()
    .split('\n')
    .map((line) => line.split('\t'))
}

it('lists the contexts', async () => {
  expect(await run('contexts')).toEqual([
    ['CURRENT', 'NAME', 'SERVER', 'NAMESPACE'],
    ['*', 'freshread', served.url, 'default'],
  ])
})

it('resolves a short name through discovery', async () => {
  expect(await run('get', 'deploy')).toEqual([
    ['KIND', 'NAME'],
    ['Deployment', 'web'],
  ])
})

it('uses the given namespace', async () => {
  expect(await run('-n', 'kube-system', 'get', 'deploy')).toEqual([['KIND', 'NAME']])
})

it("prints the sum of each pod's containers", async () => {
  await server.cluster.setPodUsage('worker', { container: 'main', cpu: '100400000n', memory: '1Gi' })
  await server.cluster.setPodUsage('worker', { container: 'sidecar', cpu: '200m', memory: '10300Ki' })
  expect(await run('top')).toEqual([
    ['NAME', 'CPU', 'MEMORY'],
    ['worker', '300m', '1034Mi'],
  ])
})

it('copies a file from a pod', async () => {
  await run('cp', 'worker:/etc/app.conf', 'copy.conf')
  expect(readFileSync(join(home, 'copy.conf'), 'utf8')).toBe('port = 8080\n')
})

it('fails for an unknown resource', async () => {
  await expect(run('get', 'typo')).rejects.toMatchObject({ code: 1, stderr: 'The server has no resource "typo"\n' })
})
