import { delimiter, dirname } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { temporaryFile } from '../../../test/support/credential-setup.ts'
import { systemCas } from './system-cas.ts'

afterEach(() => void vi.unstubAllEnvs())

it.runIf(process.platform === 'linux')('reads SSL_CERT_FILE and each readable directory of SSL_CERT_DIR', () => {
  const [first, second] = [temporaryFile('a.pem', 'first'), temporaryFile('b.pem', 'second')]
  vi.stubEnv('SSL_CERT_FILE', temporaryFile('bundle.pem', 'bundle'))
  vi.stubEnv('SSL_CERT_DIR', [dirname(first), `${first}.missing`, dirname(second)].join(delimiter))
  expect(systemCas()).toEqual(['bundle', 'first', 'second'])
})
