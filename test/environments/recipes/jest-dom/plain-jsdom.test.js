/** @jest-environment jsdom */
// Jest's jsdom removes TextEncoder and fetch. Code that needs them must throw an error that names this package.
const REMEDY = 'jest-fixed-jsdom'
const load = (name) => jest.isolateModules(() => require(`@freshread/${name}`))

test.each([
  'core',
  'core/apiserver',
  'core/etcd',
  'client/node',
  'mock-server',
  'mock-server/http',
  'mock-server/explore',
])('%s names the remedy', (name) => expect(() => load(name)).toThrow(REMEDY))

test.each(['core/testing', 'client', 'client/fetch', 'mock-server/matchers'])('%s loads', (name) => {
  expect(() => load(name)).not.toThrow()
})

test('a request names the remedy', async () => {
  const { KubeClient } = require('@freshread/client')
  const namespaces = new KubeClient({ baseURL: 'https://mock.invalid' }).resource('v1', 'namespaces')
  await expect(namespaces.get('default')).rejects.toThrow(REMEDY)
})
