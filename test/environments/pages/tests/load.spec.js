import { expect, test } from '@freshread/mock-server/playwright'

test.use({ kubeOptions: { load: { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a' } } } })

test.describe.serial('the option load', () => {
  let lastVersion = 0
  for (const round of [1, 2, 3]) {
    test(`gives a test its own objects, at rising versions (${round})`, async ({ kube }) => {
      expect(kube.journal.entries()).toEqual([])
      const url = `${kube.url}/api/v1/namespaces/default/secrets/a`
      const { metadata } = await (await fetch(url)).json()
      expect(Number(metadata.resourceVersion)).toBeGreaterThan(lastVersion)
      lastVersion = Number(metadata.resourceVersion)
      expect((await fetch(url, { method: 'DELETE' })).status).toBe(200)
    })
  }
})
