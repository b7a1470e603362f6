import type { KubeServer } from '@freshread/mock-server'
import { test } from '@freshread/mock-server/vitest'
import { ApiException } from '@kubernetes/client-node'
// This module reads the kubeconfig as it loads, so it comes after the fixture.
import { saveSetting } from './settings.ts'

const shop = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } }
const metadata = { name: 'settings', namespace: 'shop' }
const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { language: 'en' } }

async function storedSettings(server: KubeServer) {
  return (await server.dump('configmaps')).find(({ metadata }) => metadata.namespace === 'shop')?.['data']
}

test('creates the ConfigMap on first use', async ({ kube: server, expect }) => {
  await server.load(shop)

  await saveSetting('shop', 'theme', 'dark')

  expect(await storedSettings(server)).toEqual({ theme: 'dark' })
})

test('keeps the other settings, and writes once', async ({ kube: server, expect }) => {
  await server.load(settings)

  await saveSetting('shop', 'theme', 'dark')

  expect(await storedSettings(server)).toEqual({ language: 'en', theme: 'dark' })
  expect(server.journal.writes()).toMatchObject([{ verb: 'update', resource: 'configmaps', name: 'settings' }])
})

test('writes nothing if it may not read', async ({ kube: server, expect }) => {
  await server.load(shop)
  server.control.failNext({ status: 403, reason: 'Forbidden', match: { verb: 'get', resource: 'configmaps' } })

  await expect(saveSetting('shop', 'theme', 'dark')).rejects.toMatchObject({ code: 403 })

  expect(server.journal.writes()).toEqual([])
})

test('rejects an invalid key', async ({ kube: server, expect }) => {
  await server.load(shop)

  const error = await saveSetting('shop', 'two words', 'dark').catch((error) => error)

  expect(error).toBeInstanceOf(ApiException)
  expect(error.code).toBe(422)
  expect(JSON.parse(error.body)).toMatchObject({ kind: 'Status', reason: 'Invalid' })
})
