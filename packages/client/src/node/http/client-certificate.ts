import type { ConnectionOptions } from 'node:tls'

export function hasCertificate({ cert, pfx }: ConnectionOptions): boolean {
  return cert !== undefined || pfx !== undefined
}

export function withoutCertificate(tls: ConnectionOptions): ConnectionOptions {
  const { cert: _cert, key: _key, pfx: _pfx, passphrase: _passphrase, ...others } = tls
  return others
}
