import { Command } from 'commander'
import { expect, it, onTestFinished } from 'vitest'
import { addServerFlags } from './server-flags.ts'
import { startServer } from './start-server.ts'

async function start(line: string) {
  const command = addServerFlags(new Command().exitOverride().configureOutput({ writeErr: () => {} }), 0)
  const served = await startServer(command.parse(line.split(' '), { from: 'user' }).opts())
  onTestFinished(() => served.close())
  return served.server
}

it('--custom-kind can be repeated to add several kinds', async () => {
  const server = await start('--custom-kind a.dev/v1/Task --custom-kind a.dev/v1/Mouse,plural=mice,namespaced=false')
  expect(await server.dump('customresourcedefinitions')).toMatchObject([
    { metadata: { name: 'mice.a.dev' }, spec: { scope: 'Cluster' } },
    { metadata: { name: 'tasks.a.dev' }, spec: { scope: 'Namespaced' } },
  ])
})

it('--custom-kind accepts status=false', async () => {
  const [crd] = await (await start('--custom-kind a.dev/v1/Task,status=false')).dump('customresourcedefinitions')
  expect(crd).not.toHaveProperty('spec.versions.0.subresources')
})

it.each([
  ['Task', 'Expected group/version/Kind'],
  ['a.dev/v1/Task,a.dev/v1/Run', 'Repeat the flag'],
  ['a.dev/v1/Task,namespaced=no', 'Expected true or false'],
])('--custom-kind rejects %s', async (value, message) => {
  await expect(start(`--custom-kind ${value}`)).rejects.toThrow(message)
})

it('--seed makes UIDs reproducible', async () => {
  const firstUid = async () => (await (await start('--seed 0')).dump('namespaces'))[0]!.metadata.uid
  expect(await firstUid()).toBe(await firstUid())
})
