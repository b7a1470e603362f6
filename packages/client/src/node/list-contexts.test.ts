import { delimiter } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { temporaryFile } from '../../test/support/credential-setup.ts'
import { listContexts } from './list-contexts.ts'

const CONFIG = `
current-context: staging
clusters:
- { name: a, cluster: { server: 'https://jane:secret@a.test/prefix', certificate-authority: /missing } }
users:
- { name: u, user: { token: secret, exec: { command: missing } } }
contexts:
- { name: staging, context: { cluster: a, user: u, namespace: team } }
- { name: broken, context: { cluster: b } }
`
const STAGING = { name: 'staging', server: 'https://a.test/prefix', namespace: 'team', isCurrent: true }
const BROKEN = { name: 'broken', server: undefined, namespace: 'default', isCurrent: false }

afterEach(() => void vi.unstubAllEnvs())

it('lists contexts by name, without credentials', () => {
  expect(listContexts({ config: CONFIG })).toStrictEqual([BROKEN, STAGING])
  expect(listContexts({ kubeconfig: temporaryFile('config', CONFIG) })).toStrictEqual([BROKEN, STAGING])
})

it('marks the option "context" as current', () => {
  expect(listContexts({ config: CONFIG, context: 'broken' }).map(({ isCurrent }) => isCurrent)).toEqual([true, false])
})

it('merges the files of KUBECONFIG, of which the first wins', () => {
  const second = `{ current-context: broken, contexts: [name: staging], clusters: [{ name: b, cluster: { server: 'https://b.test' } }] }`
  vi.stubEnv('KUBECONFIG', [temporaryFile('a', CONFIG), temporaryFile('b', second)].join(delimiter))
  expect(listContexts()).toEqual([{ ...BROKEN, server: 'https://b.test' }, STAGING])
})

it('is empty without a default kubeconfig, but fails if the named one is missing', () => {
  const missing = `${temporaryFile('config', '')}.missing`
  vi.stubEnv('KUBECONFIG', missing)
  expect(listContexts()).toEqual([])
  expect(() => listContexts({ kubeconfig: missing })).toThrow(/cannot load the kubeconfig .*missing/)
})

it("does not list this machine's contexts for a config that is undefined", () => {
  vi.stubEnv('KUBECONFIG', temporaryFile('config', CONFIG))
  expect(() => listContexts({ config: undefined })).toThrow('listContexts: option "config" is undefined')
})
