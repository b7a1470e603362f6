import { createSecureContext } from 'node:tls'
import { messageOf } from '@freshread/core/apiserver'
import type { ServingCertificate } from '../hosts/node/certificate.ts'
import { readFlagFile } from './flag-values.ts'

/** The TLS flags. The file flags have the same names as kube-apiserver's. */
export interface TlsFlags {
  readonly tls?: boolean
  readonly tlsCertFile?: string
  readonly tlsPrivateKeyFile?: string
}

/** The name and help text of each file flag. */
export const TLS_FLAGS: readonly (readonly [flag: string, help: string])[] = [
  ['--tls-cert-file <file>', 'Serving certificate chain (PEM)'],
  ['--tls-private-key-file <file>', 'Private key for --tls-cert-file (PEM)'],
]

/** Returns the certificate from the files, `true` to generate one, or `false` for plain HTTP. */
export async function readTls(flags: TlsFlags): Promise<boolean | ServingCertificate> {
  const { tls = false, tlsCertFile, tlsPrivateKeyFile } = flags
  if (tlsCertFile === undefined && tlsPrivateKeyFile === undefined) return tls
  if (tlsCertFile === undefined || tlsPrivateKeyFile === undefined) {
    throw new Error('--tls-cert-file and --tls-private-key-file must be used together')
  }
  const [cert, key] = await Promise.all([
    readFlagFile('--tls-cert-file', tlsCertFile),
    readFlagFile('--tls-private-key-file', tlsPrivateKeyFile),
  ])
  try {
    createSecureContext({ cert, key })
  } catch (cause) {
    throw new Error(`--tls-cert-file and --tls-private-key-file: ${messageOf(cause)}`, { cause })
  }
  return { cert: cert.toString(), key: key.toString() }
}
