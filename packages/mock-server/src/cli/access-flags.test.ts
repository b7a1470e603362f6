import { generateKeyPairSync } from 'node:crypto'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { MemoryAuditLog } from '../apiserver/audit/audit-log.ts'
import type { AuditEvent } from '../apiserver/audit/event.ts'
import { accessOptions, writeAuditLog } from './access-flags.ts'

let folder = ''
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'freshread-test-'))
})
afterAll(() => rm(folder, { recursive: true }))

async function file(name: string, text: string): Promise<string> {
  await writeFile(join(folder, name), text)
  return join(folder, name)
}

describe('authentication, authorization and audit flags', () => {
  it('parse the CSV token file as kube-apiserver does', async () => {
    const tokenAuthFile = await file('tokens.csv', 'a,jane,1,"dev,ops"\nb,bob,2\n"c ""d""",joe,3,dev\n')
    expect(await accessOptions({ authorizationMode: 'RBAC', tokenAuthFile })).toEqual({
      authorize: 'rbac',
      tokens: {
        a: { username: 'jane', uid: '1', groups: ['dev', 'ops'] },
        b: { username: 'bob', uid: '2', groups: [] },
        'c "d"': { username: 'joe', uid: '3', groups: ['dev'] },
      },
    })
  })

  it.each([
    ['a, jane, 1', 'line 1 has spaces around a value', ['a']],
    ['a,jane,1,"dev, ops"', 'line 1 has spaces around a value', ['a']],
    ['Title,,\na,jane,1', 'line 1 has no user name', ['Title', 'a']],
    ['a,jane,1\n,bob,2', 'line 2 has no token', ['a']],
    ['a,jane,1\na,bob,2', 'line 2 repeats a token', ['a']],
    ['', 'has no tokens', []],
  ])('warn about the token file %j', async (text, warning, accepted) => {
    const warn = vi.spyOn(console, 'warn').mockReturnValue()
    onTestFinished(() => warn.mockRestore())
    const { tokens } = await accessOptions({ tokenAuthFile: await file('odd.csv', text) })
    expect(warn.mock.calls).toEqual([[expect.stringContaining(warning)]])
    expect(Object.keys(tokens!)).toEqual(accepted)
  })

  it('reject an empty audit policy file, and name the file', async () => {
    const auditPolicyFile = await file('policy.yaml', '')
    await expect(accessOptions({ auditLogPath: '-', auditPolicyFile })).rejects.toThrow('policy.yaml is empty')
  })

  it.each([
    [{ tokenAuthFile: 'short' }, 'line 1 must be token,user,uid'],
    [{ tokenAuthFile: 'none' }, '--token-auth-file'],
    [{ auditPolicyFile: 'short' }, '--audit-policy-file needs --audit-log-path'],
    [{ auditLogPath: 'log', auditPolicyFile: 'bad' }, '--audit-policy-file'],
  ])('refuse %j', async (flags, why) => {
    await Promise.all([file('short', 'a,b'), file('bad', 'rules: [')])
    const paths = Object.fromEntries(Object.entries(flags).map(([name, path]) => [name, join(folder, path)]))
    await expect(accessOptions(paths)).rejects.toThrow(why)
  })

  it('refuse a token file in Windows-1252', async () => {
    const tokenAuthFile = join(folder, 'ansi.csv')
    await writeFile(tokenAuthFile, 'secret,rené,1', 'latin1')
    await expect(accessOptions({ tokenAuthFile })).rejects.toThrow('ansi.csv: line 1 is not valid UTF-8')
  })

  it('write one audit event per line', async () => {
    const log = new MemoryAuditLog(10)
    const end = writeAuditLog(log, join(folder, 'audit.log'))
    for (const verb of ['get', 'create']) log.add({ verb } as AuditEvent)
    await end()
    expect(await readFile(join(folder, 'audit.log'), 'utf8')).toBe('{"verb":"get"}\n{"verb":"create"}\n')
  })
})

it('reads a signing key with a BOM and CRLF, and rejects its public half', async () => {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const read = async (text: string) => accessOptions({ serviceAccountSigningKeyFile: await file('sa.key', text) })
  const pem = String(privateKey.export({ type: 'sec1', format: 'pem' })).replaceAll('\n', '\r\n')
  expect(await read(`\ufeff${pem}`)).toEqual({ serviceAccountSigningKey: pem })
  await expect(read(String(publicKey.export({ type: 'spki', format: 'pem' })))).rejects.toThrow('sa.key must contain')
})
