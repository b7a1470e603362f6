import assert from 'node:assert'
import { execFile } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'node:test'
import { promisify } from 'node:util'
import { Informer, KubeClient } from '@freshread/client'
import { serve } from '@freshread/mock-server/http'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { check } from './checks.js'

test('the program lists the ConfigMaps, and exits with 1 after a 403', async (t) => {
  const { kubeconfig, server, close } = await serve({ port: 0 })
  t.after(close)
  const folder = await mkdtemp(join(tmpdir(), 'cluster-'))
  t.after(() => rm(folder, { recursive: true }))
  const KUBECONFIG = join(folder, 'config')
  await writeFile(KUBECONFIG, kubeconfig)
  const run = () => promisify(execFile)(process.execPath, ['list-settings.js'], { env: { ...process.env, KUBECONFIG } })

  await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } })
  assert.match((await run()).stdout, /^settings$/m)

  server.control.failNext({ status: 403, match: { verb: 'list', resource: 'configmaps' } })
  await assert.rejects(run, { code: 1 })
})

test('FreshRead', () => check({ setup: setupKubeServer, serve, KubeClient, Informer }))
