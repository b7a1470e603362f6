// Runs upgrades/migrate.ts as a program. This test is not in that folder, because the guide copies all of its files.
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { operatorManifests } from '@freshread/client/extension'
import { serve } from '@freshread/mock-server/http'
import { expect, it, onTestFinished } from 'vitest'
import { Volume, webhooks } from './upgrades/release-3.ts'

async function start() {
  const { server, kubeconfig, close } = await serve({ port: 0, webhookHandlers: { 'ops/volumes': webhooks } })
  onTestFinished(() => close())
  const all = operatorManifests({
    name: 'volumes',
    namespace: 'ops',
    createNamespace: true,
    image: 'a',
    resources: [Volume],
    webhooks,
  })
  await server.load(all.filter(({ kind }) => kind === 'CustomResourceDefinition'))
  const spec = { capacity: { gibibytes: 10 } }
  await server.load({ apiVersion: 'example.com/v2', kind: 'Volume', metadata: { name: 'a' }, spec })
  const HOME = mkdtempSync(join(tmpdir(), 'freshread-'))
  onTestFinished(() => rmSync(HOME, { recursive: true }))
  const env = { HOME, KUBECONFIG: join(HOME, 'config') }
  writeFileSync(env.KUBECONFIG, kubeconfig)
  const program = ['--conditions=@freshread/source', join(import.meta.dirname, 'upgrades/migrate.ts')]
  return {
    server,
    close,
    migrate: (...args: string[]) => promisify(execFile)(process.execPath, [...program, ...args], { env }),
  }
}

it.each(['--dry-run', '--context=staging'])('does not ignore %s, and migrate the current cluster', async (flag) => {
  const { server, migrate } = await start()
  await expect(migrate(flag)).rejects.toThrow('Unknown option')
  expect(server.journal.entries()).toEqual([])
})

it('fails without a permission, and a rerun finishes the migration', async () => {
  const { server, migrate } = await start()
  const allow = server.control.fail({ status: 403, match: { resource: 'volumes' } })
  await expect(migrate()).rejects.toMatchObject({ code: 1 })
  allow()
  expect((await migrate()).stdout).toContain('1 of 1')
})

it('does not wait for an unreachable server', async () => {
  const { close, migrate } = await start()
  await close()
  const error = await migrate().catch((reason: unknown) => reason)
  expect(error).toMatchObject({ code: 1, stderr: expect.stringContaining('ECONNREFUSED') })
  // A call that waits for the server warns after five seconds.
  expect(error).toMatchObject({ stderr: expect.not.stringContaining('FreshRead:') })
})
