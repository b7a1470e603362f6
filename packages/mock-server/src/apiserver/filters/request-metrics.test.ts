import { expect, test } from 'vitest'
import { send } from '../../../test/requests.ts'
import { createKubeServer } from '../../server/kube-server.ts'

test('counts only requests for served resources, and keeps arbitrary client input out of labels', async () => {
  const server = createKubeServer()
  const configMaps = '/api/v1/namespaces/default/configmaps'
  const count = async (method: string, path: string): Promise<string[]> => {
    const before = new Set(server.metrics().split('\n'))
    await send(server, method, path, method === 'POST' ? { metadata: { name: 'a' } } : undefined)
    return server
      .metrics()
      .split('\n')
      .filter((line) => line.startsWith('apiserver_request_total') && !before.has(line))
      .map((line) => line.replace(/^[^{]*|group="",|component="apiserver",|version="v1"/g, ''))
  }
  // As kube-apiserver 1.37 counts them.
  expect(await count('POST', `${configMaps}?dryRun=All&dryRun=All`)).toEqual([
    '{code="201",dry_run="All",resource="configmaps",scope="resource",subresource="",verb="POST",} 1',
  ])
  expect(await count('GET', `${configMaps}?dryRun=foo`)).toEqual([
    '{code="200",dry_run="invalid",resource="configmaps",scope="namespace",subresource="",verb="LIST",} 1',
  ])
  for (const path of ['/api/v1/nonsense', `${configMaps}/a/nonsense`, '/apis/no.group/v1/things/a']) {
    expect(await count('GET', path)).toEqual([])
  }
  expect(await count('OPTIONS', configMaps)).toEqual([])
  await server.close()
})
