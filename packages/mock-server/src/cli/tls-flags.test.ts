import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { makeCertificate } from '../hosts/node/certificate.ts'
import { readTls } from './tls-flags.ts'

it('reads a certificate and its key, and reports invalid files', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'freshread-tls-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const write = async (name: string, text: string): Promise<string> => {
    await writeFile(join(folder, name), text)
    return join(folder, name)
  }
  const [own, other] = await Promise.all([makeCertificate(['a']), makeCertificate(['b'])])
  const tlsCertFile = await write('own.crt', own.cert)
  const tlsPrivateKeyFile = await write('own.key', own.key)
  expect(await readTls({})).toBe(false)
  expect(await readTls({ tls: true })).toBe(true)
  expect(await readTls({ tlsCertFile, tlsPrivateKeyFile })).toEqual(own)
  await expect(readTls({ tlsCertFile })).rejects.toThrow(
    '--tls-cert-file and --tls-private-key-file must be used together',
  )
  const [wrong, missing] = [await write('other.key', other.key), join(folder, 'missing')]
  await expect(readTls({ tlsCertFile, tlsPrivateKeyFile: wrong })).rejects.toThrow('key values mismatch')
  await expect(readTls({ tlsCertFile: missing, tlsPrivateKeyFile })).rejects.toThrow('--tls-cert-file: ENOENT')
})
