import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { serve } from '../hosts/http.ts'
import { kubeconfigFor } from '../hosts/kubeconfig.ts'
import { createKubeServer } from '../index.ts'
import { doctorCommand } from './doctor-command.ts'

it('reads as the given user in the given namespace, and prints JSON', async () => {
  const server = createKubeServer({ authorize: 'rbac' })
  const host = await serve({ server, port: 0 })
  const folder = mkdtempSync(join(tmpdir(), 'freshread-'))
  onTestFinished(async () => {
    await host.close()
    await server.close()
    rmSync(folder, { recursive: true })
  })
  const kubeconfig = join(folder, 'config')
  writeFileSync(kubeconfig, kubeconfigFor({ url: host.url, token: '' }))
  using log = vi.spyOn(console, 'log').mockReturnValue()

  expect(await doctorCommand(['pods'], { kubeconfig, namespace: 'team', as: 'jane', json: true })).toBe(2)
  expect(JSON.parse(log.mock.calls[0]![0]).checks[0].message).toMatch(/"jane" cannot list.*"team"/)
})

it('rejects groups without a user', async () => {
  await expect(doctorCommand([], { kubeconfig: 'unused', asGroup: ['ops'] })).rejects.toThrow('also pass --as')
})
