import { describe, expect, it } from 'vitest'
import { nodeScript, printToken, temporaryFile } from '../../../test/support/credential-setup.ts'
import type { ResolvedContext } from '../kubeconfig/types.ts'
import { credentialCacheFor } from './providers.ts'

const V1 = 'client.authentication.k8s.io/v1'

async function logIn(user: object, cluster: object = {}): Promise<{ token: string | undefined; warnings: string[] }> {
  const warnings: string[] = []
  const context = { cluster, user: { name: 'me', file: 'config', value: user } } as ResolvedContext
  const { token } = await credentialCacheFor(context, (message) => warnings.push(message)).get(
    undefined,
    new AbortController().signal,
  )
  return { token, warnings }
}

const warning = (text: string): unknown[] => [expect.stringContaining(text)]

describe('a token file', () => {
  it.each([
    ['tokenFile', 'from file'],
    ['token-file', 'inline'],
  ])('given as %s beside a token yields %j', async (field, token) => {
    expect(await logIn({ [field]: temporaryFile('token', 'from file\n'), token: 'inline' })).toEqual({
      token,
      warnings: [],
    })
  })

  it('falls back to the token while it is empty', async () => {
    expect(await logIn({ tokenFile: temporaryFile('token', '\n'), token: 'inline' })).toEqual({
      token: 'inline',
      warnings: [],
    })
  })

  it('warns if it is empty and nothing else is set', async () => {
    expect((await logIn({ tokenFile: temporaryFile('token', '') })).warnings).toEqual(
      warning('is empty, so no token is sent'),
    )
  })

  it("may be in an auth-provider's config", async () => {
    const config = { tokenFile: temporaryFile('token', 'from file') }
    expect(await logIn({ 'auth-provider': { name: 'tokenFile', config } })).toEqual({
      token: 'from file',
      warnings: [],
    })
  })
})

it('warns of an unknown auth-provider', async () => {
  expect((await logIn({ 'auth-provider': { name: 'openstack' } })).warnings).toEqual(
    warning('unknown auth-provider "openstack" of user "me"'),
  )
})

describe('a credential plugin', () => {
  /** Its token is the request that it received. */
  const echoingRequest = (): string => nodeScript(printToken(`btoa(process.env.KUBERNETES_EXEC_INFO ?? 'null')`))
  const requestOf = async (exec: object, cluster?: object): Promise<unknown> => {
    const { token } = await logIn({ exec: { command: echoingRequest(), interactiveMode: 'Never', ...exec } }, cluster)
    return JSON.parse(atob(token!))
  }

  it.each([V1, `${V1}beta1`])('receives a request of %s, without the cluster', async (apiVersion) => {
    expect(await requestOf({ apiVersion })).toEqual({
      kind: 'ExecCredential',
      apiVersion,
      spec: { interactive: false },
    })
  })

  it('receives no request of a version that has been removed', async () => {
    expect(await requestOf({ apiVersion: `${V1}alpha1` })).toBeNull()
  })

  it('receives the cluster and its extension if it asks for them', async () => {
    const settings = {
      server: 'https://kube.test',
      'tls-server-name': 'kubernetes',
      'insecure-skip-tls-verify': true,
      'certificate-authority-data': btoa('-----BEGIN CERTIFICATE-----\n'),
      'proxy-url': 'http://proxy.test',
      'disable-compression': true,
    }
    const extensions = [
      { name: 'other', extension: {} },
      { name: 'client.authentication.k8s.io/exec', extension: { audience: 'shop' } },
    ]
    expect(await requestOf({ apiVersion: V1, provideClusterInfo: true }, { ...settings, extensions })).toMatchObject({
      spec: { cluster: { ...settings, config: { audience: 'shop' } } },
    })
  })

  it.each([
    [undefined, '0:'],
    [['a b', 1], '2:a b'],
  ])('receives exactly the arguments %j', async (args, token) => {
    const command = nodeScript(printToken(`args.length + ':' + (args[0] ?? '')`))
    expect((await logIn({ exec: { command, args } })).token).toBe(token)
  })

  it('warns if it returns no credential', async () => {
    const exec = { command: nodeScript(`console.log('{"status":{}}')`) }
    expect((await logIn({ exec })).warnings).toEqual(warning('returned no token or certificate'))
  })

  it.each(['client-certificate', 'client-certificate-data', 'username'])(
    'may fail if the user has a %s',
    async (field) => {
      const user = { exec: { command: nodeScript('process.exit(1)') }, [field]: 'set' }
      expect((await logIn(user)).warnings).toEqual(warning("using the kubeconfig's certificate or password"))
    },
  )
})
