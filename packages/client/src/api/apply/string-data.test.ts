import { describe, expect, it } from 'vitest'
import { secret, setUpDeployment } from '../../../test/support/clusters/deploy-setup.ts'
import type { KubeClient, KubeObject } from '../../index.ts'
import { diffManifests } from './diff-manifests.ts'

const options = { fieldManager: 'test' }
const secretsOf = (kube: KubeClient) => kube.resource('v1', 'secrets', { namespace: 'default' })
const withText = (stringData: object, fields = {}) => secret('s', { stringData, ...fields })

describe.each<[string, (kube: KubeClient, object: KubeObject) => Promise<unknown>]>([
  ['kube.apply', (kube, object) => kube.apply(object, options)],
  ["a resource's apply", (kube, object) => secretsOf(kube).apply(object, options)],
])('stringData in %s', (_, apply) => {
  it('loses a key that the next apply omits', async () => {
    const { kube, run, stored, warnings } = setUpDeployment()
    await run(apply(kube, withText({ user: 'a', token: 'revoked' })))
    await run(apply(kube, withText({ user: 'a' })))
    expect((await stored('secrets', 's')).data).toEqual({ user: btoa('a') })
    expect(warnings).toEqual([])
  })

  it('conflicts with a rotation', async () => {
    const { kube, run, failure } = setUpDeployment()
    await run(apply(kube, withText({ password: 'old' })))
    await run(secretsOf(kube).patch('s', { stringData: { password: 'new' } }))
    expect((await failure(apply(kube, withText({ password: 'old' })))).message).toContain('.data.password')
  })

  it('is encoded as UTF-8, overrides data, and leaves the argument alone', async () => {
    const { kube, run, stored } = setUpDeployment()
    const input = () => withText({ a: 'é', unset: undefined }, { data: { a: 'eA==', b: 'eA==' } })
    const object = input()
    await run(apply(kube, object))
    expect((await stored('secrets', 's')).data).toEqual({ a: 'w6k=', b: 'eA==' })
    expect(object).toEqual(input())
  })

  it('stores null as empty text, with a warning', async () => {
    const { kube, run, stored, warnings } = setUpDeployment()
    await run(apply(kube, withText({ a: null })))
    expect((await stored('secrets', 's')).data).toEqual({ a: '' })
    expect(warnings).toEqual([expect.stringContaining('stringData.a is null')])
  })

  it('leaves a number for the server to reject', async () => {
    const { kube, failure } = setUpDeployment()
    expect((await failure(apply(kube, withText({ port: 80 })))).message).toContain('stringData.port')
  })
})

it('a diff shows the removal of a key', async () => {
  const { kube, run } = setUpDeployment()
  await run(kube.apply(withText({ user: 'a', token: 'revoked' }), options))
  const [change] = await run(diffManifests(kube, withText({ user: 'a' }), options))
  expect(change!.diff).toMatch(/^- +token:/m)
})
