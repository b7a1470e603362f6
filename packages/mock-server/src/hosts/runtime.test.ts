import { expect, it } from 'vitest'
import { checkRuntime, http1Warning } from './runtime.ts'

it.each([
  ['Bun', { bun: '1.3.4', node: '24.3.0' }],
  ['Deno', { deno: '2.6.0', node: '24.2.0' }],
  ['Node 22\\.12 or later, and this is 20\\.20\\.2', { node: '20.20.2' }],
  ['Node 22\\.12 or later, and this is 22\\.11\\.0', { node: '22.11.0' }],
])('the error for an unsupported runtime names %s, and suggests serve()', (name, versions) => {
  expect(() => checkRuntime('setupKubeServer', versions)).toThrow(new RegExp(`^setupKubeServer .*${name}.*serve\\(`))
})

it('accepts blockRealClusters on Node 20', () => {
  expect(() => checkRuntime('blockRealClusters', { node: '20.20.2' })).not.toThrow()
})

it.each([
  { deno: '2.6.0', node: '24.2.0' },
  { bun: '1.3.4', node: '24.3.0' },
])('advises removing the call of blockRealClusters in %o', (versions) => {
  const check = () => checkRuntime('blockRealClusters', versions)
  expect(check).toThrow(/Remove the call.*KUBECONFIG.*session\.close\(\)/)
  expect(check).not.toThrow('msw 2')
})

it.each(['22.12.0', '24.0.0'])('accepts Node %s', (node) => {
  checkRuntime('setupKubeServer', { node })
})

it('suggests kubeHandlers with msw 2 only on an old Node', () => {
  expect(() => checkRuntime('The kube fixture', { node: '20.20.2' })).toThrow(/msw 2.*kubeHandlers\(/)
  expect(() => checkRuntime('The kube fixture', { bun: '1.3.4', node: '20.0.0' })).not.toThrow('kubeHandlers')
})

it.each(['1.2.23', '1.3.14'])('warns of HTTP/1 in Bun %s', (bun) => {
  expect(http1Warning({ bun })).toContain(`needs Bun 1.4 or later, and this is ${bun}`)
})

it.each(['1.4.0', '1.10.0', '1.30.0', '2.0.0', undefined])('does not warn of HTTP/1 in Bun %s', (bun) => {
  expect(http1Warning({ bun, node: '24.3.0' })).toBeUndefined()
})
