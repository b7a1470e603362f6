import { afterAll, describe, expect, it } from 'vitest'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { waitForDeletion } from './wait-for.ts'

const server = startTableServer()
const maps = server.client().resource('v1', 'configmaps', { namespace: 'default' })
afterAll(() => server.close())

async function create(metadata: KubeObject['metadata'] = {}): Promise<string> {
  return (await maps.create({ metadata: { generateName: 'deleted-', ...metadata } })).metadata!.name!
}

describe('the option deleted', () => {
  it('ends the wait if a Status names an object that has been replaced', async () => {
    const name = await create()
    const deleted = await maps.delete(name)
    expect(deleted.kind).toBe('Status')
    await create({ name })
    await expect(waitForDeletion(maps, name, { deleted })).resolves.toBeUndefined()
  })

  it('ends the wait if a terminating object has been replaced', async () => {
    const name = await create({ finalizers: ['example.com/x'] })
    const deleted = await maps.delete(name)
    expect(deleted.kind).toBe('ConfigMap')
    await maps.patch(name, { metadata: { finalizers: null } })
    await create({ name })
    await expect(waitForDeletion(maps, name, { deleted })).resolves.toBeUndefined()
  })

  it.each([
    ['name', { details: { name: 'b', uid: '1' } }, 'the result for "b"'],
    ['namespace', { metadata: { name: 'a', namespace: 'shop', uid: '1' } }, 'the result for "shop/a"'],
    ['type', Promise.resolve({}), 'the awaited result of delete()'],
  ])('rejects a value with the wrong %s', async (_, deleted, message) => {
    const waiting = waitForDeletion(maps, 'a', { deleted: deleted as KubeObject })
    await expect(waiting).rejects.toThrow(TypeError)
    await expect(waiting).rejects.toThrow(message)
  })
})
