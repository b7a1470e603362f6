// A Secret's data must not appear in the error for a misplaced argument.
import { expect, it } from 'vitest'
import { stubClient } from '../test/support/stubs/stub-client.ts'
import { execInPod } from './index.ts'

const PASSWORD = 'aHVudGVy/jIy'
const JSON_TEXT = JSON.stringify({ data: { password: PASSWORD } })
const YAML_TEXT = `data:\n  password: ${PASSWORD}`

const resourceOf = (name: string) => stubClient(() => Response.json({})).kube.resource('v1', name, { namespace: 'n' })
const secrets = () => resourceOf('secrets')

it.each<[string, () => unknown]>([
  ['a patch as its type', () => secrets().patch('a', 'merge' as never, JSON_TEXT as never)],
  ['a value as a patch type', () => secrets().patch('a', 'password' as never, PASSWORD as never)],
  ['JSON as a name', () => secrets().patch(JSON_TEXT, {})],
  ['YAML as a name', () => secrets().delete(YAML_TEXT)],
  ['stdin as the options', () => execInPod(resourceOf('pods'), 'a', ['login'], PASSWORD as never)],
])('rejects %s without printing it', async (_, call) => {
  const failed = Promise.resolve().then(call)
  await expect(failed).rejects.toThrow(TypeError)
  await expect(failed).rejects.not.toThrow(PASSWORD)
})
