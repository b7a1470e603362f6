import { expect, it } from 'vitest'
import { checkNodeVersion, checkRuntime, http1Warning } from './runtime.ts'

it.each([
  ['Bun', { bun: '1.3.4', node: '24.3.0' }],
  ['Deno', { deno: '2.6.0', node: '24.2.0' }],
])('the error for an unsupported runtime names %s, and suggests serve()', (name, versions) => {
  expect(() => checkRuntime('setupKubeServer', versions)).toThrow(new RegExp(`^setupKubeServer .*${name}.*serve\\(`))
})

it.each([
  { deno: '2.6.0', node: '24.2.0' },
  { bun: '1.3.4', node: '24.3.0' },
])('advises removing the call of blockRealClusters in %o', (versions) => {
  expect(() => checkRuntime('blockRealClusters', versions)).toThrow(/Remove the call.*KUBECONFIG.*session\.close\(\)/)
})

it.each(['26.0.0', '100.0.0'])('accepts Node %s', (node) => {
  checkRuntime('setupKubeServer', { node })
  checkNodeVersion('setupKubeServer', { node })
})

it.each(['20.20.2', '25.9.0'])('asks for Node 26 on Node %s', (node) => {
  expect(() => checkNodeVersion('The kube fixture', { node })).toThrow(
    `The kube fixture needs Node 26 or later, and this is ${node}`,
  )
})

it.each(['1.2.23', '1.3.14'])('warns of HTTP/1 in Bun %s', (bun) => {
  expect(http1Warning({ bun })).toContain(`needs Bun 1.4 or later, and this is ${bun}`)
})

it.each(['1.4.0', '1.10.0', '1.30.0', '2.0.0', undefined])('does not warn of HTTP/1 in Bun %s', (bun) => {
  expect(http1Warning({ bun, node: '24.3.0' })).toBeUndefined()
})
