// Mixes the objects of the installed package and of a bundled copy of it, as Next.js does.
import assert from 'node:assert/strict'
import * as installed from '@freshread/client'
import { createKubeServer } from '@freshread/mock-server'

const bundled = await import(`${process.cwd()}/copy.mjs`)
assert.notEqual(bundled.KubeClient, installed.KubeClient)

for (const [one, other] of [
  [installed, bundled],
  [bundled, installed],
]) {
  const server = createKubeServer()
  const retryBudget = new one.RetryBudget()
  const session = new other.FreshReadSession({ retryBudget })
  assert.equal(session.options.retryBudget, retryBudget)
  const kube = new one.KubeClient({ baseURL: 'http://kube.test', fetch: (url, init) => server.fetch(url, init) })
  const settings = (client) => client.resource('v1', 'configmaps', { namespace: 'default' })
  const writer = settings(kube.with({ session }))

  server.control.failNext({ status: 503 })
  const error = await writer.get('missing').catch((thrown) => thrown)
  assert.ok(error instanceof other.KubeError)
  assert.ok(other.triesOf(error).length > 0)
  assert.ok(!(error instanceof class extends other.KubeError {}))

  const cache = new other.KubeCache()
  const view = cache.of(settings(kube))
  await view.list()
  server.control.lag(300)
  await writer.create({ metadata: { name: 'a' } })
  assert.ok(await view.get('a', { session }))
  await settings(kube).delete('a')
  assert.deepEqual(await view.list(), [])
  await cache.close()

  await one.freshReadToken({ session: () => session })(new Request('http://app.test'), () => new Response())
  const proxy = other.createKubeProxy({ client: () => kube, resources: ['configmaps'] })
  assert.equal((await proxy(new Request('http://app.test/api/v1/configmaps'))).status, 200)
  await kube.close()
  await server.close()
}
