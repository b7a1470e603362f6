import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { KubeClient } from '@freshread/client'
import { createKubeServer } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { expect, it, onTestFinished } from 'vitest'
import { GUIDE, bundle, containerOf, variablesOf } from './guide.ts'
import { freePort } from '../../support/net/listen.ts'

it("the guide's bundle runs alone, logs JSON, passes the Deployment's probes and stops on SIGTERM", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'freshread-'))
  const server = createKubeServer()
  const served = await serve({ server, port: 0 })
  onTestFinished(async () => {
    await served.close()
    await server.close()
    rmSync(folder, { recursive: true })
  })
  for (const file of ['website.yaml', 'namespace.yaml', 'rbac.yaml', 'deployment.yaml', 'sample.yaml']) {
    await server.load(readFileSync(join(GUIDE, file), 'utf8'))
  }
  const container = await containerOf(new KubeClient({ baseURL: served.url }))
  const KUBECONFIG = join(folder, 'kubeconfig')
  writeFileSync(KUBECONFIG, served.kubeconfig)
  bundle(join(GUIDE, 'main.ts'), join(folder, 'operator.mjs'), '--conditions=@freshread/source')

  const port = await freePort()
  const env = { ...variablesOf(container), HOME: folder, KUBECONFIG, PORT: String(port) }
  const child = spawn(process.execPath, ['operator.mjs'], { cwd: folder, env, stdio: ['ignore', 'pipe', 'inherit'] })
  onTestFinished(() => void child.kill('SIGKILL'))
  const exited = once(child, 'exit')
  const entries: unknown[] = []
  for await (const line of createInterface(child.stdout)) {
    entries.push(JSON.parse(line))
    if (line.includes('Reconciled')) break
  }
  expect(entries).toContainEqual(expect.objectContaining({ msg: 'Acquired the Lease' }))
  expect(entries).toContainEqual(expect.objectContaining({ msg: 'Reconciled', key: 'default/docs' }))

  for (const probe of [container.livenessProbe, container.readinessProbe]) {
    const { path } = probe!.httpGet!
    expect((await fetch(`http://127.0.0.1:${port}${path}`)).status, `the status of ${path}`).toBe(200)
  }

  child.kill('SIGTERM')
  expect(await exited).toEqual([0, null])
})
