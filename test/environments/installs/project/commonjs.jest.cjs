// Runs in Jest without flags, and reaches the code that each package loads on demand.
const { readdirSync, writeFileSync } = require('node:fs')
const { dirname, join } = require('node:path')
const { KubeClient, execInPod, waitForCondition } = require('@freshread/client')
const { connect } = require('@freshread/client/node')
const { createKubeServer } = require('@freshread/mock-server')
const { serve } = require('@freshread/mock-server/http')
const { kubeMatchers } = require('@freshread/mock-server/matchers')

jest.setTimeout(60_000)
expect.extend(kubeMatchers)

test('createKubeServer works without a port', async () => {
  const server = createKubeServer()
  const kube = new KubeClient({
    baseURL: 'http://127.0.0.1',
    fetch: (url, init) => server.fetch(new Request(url, init)),
  })
  const [applied] = await kube.apply('apiVersion: v1\nkind: Secret\nmetadata: { name: a }\nstringData: { a: b }', {
    fieldManager: 'test',
  })
  expect(applied.data).toEqual({ a: 'Yg==' })
  const rival = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a', labels: { a: '1' } } }
  await kube.apply(rival, { fieldManager: 'test' })
  rival.metadata.labels.a = '2'
  await expect(kube.apply(rival, { fieldManager: 'rival', force: false })).rejects.toThrow('1 conflict')
  expect(await kube.request({ method: 'GET', path: '/openapi/v3/api/v1' })).toHaveProperty('components')
  expect(server).toHaveReceivedRequest({ verb: 'patch', resource: 'secrets' })
  await kube.close()
  await server.close()
})

test('serve runs a pod behind TLS', async () => {
  const { kubeconfig, close } = await serve({ port: 0, tls: true, cluster: true })
  writeFileSync('kubeconfig', kubeconfig)
  const kube = connect({ kubeconfig: 'kubeconfig' })
  try {
    const pods = await kube.kind('v1', 'Pod')
    await pods.create({ metadata: { name: 'a' }, spec: { containers: [{ name: 'main', image: 'nginx' }] } })
    await waitForCondition(pods, 'a', 'Ready')
    expect(await execInPod(pods, 'a', ['sh', '-c', 'echo hello'])).toMatchObject({ stdout: 'hello\n' })
  } finally {
    await kube.close()
    await close()
  }
})

test('an entry point without a CommonJS build names the remedy', () => {
  expect(() => require('@freshread/mock-server/msw')).toThrow('Use serve() instead')
})

test.each(['client', 'core', 'mock-server'])('every CommonJS file of %s loads', (name) => {
  const manifest = require.resolve(`@freshread/${name}/package.json`)
  const directory = join(dirname(manifest), 'dist/cjs')
  for (const file of readdirSync(directory, { recursive: true }).filter((one) => one.endsWith('.cjs'))) {
    try {
      require(join(directory, file))
    } catch (error) {
      // Optional peers are not installed.
      if (!(error.moduleName in require(manifest).peerDependencies)) throw error
    }
  }
})
