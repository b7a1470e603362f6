import { readFileSync, readdirSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import tls from 'node:tls'

/** The bundles of Debian, Fedora, openSUSE and Alpine. */
const BUNDLES = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
]

/** The CAs of the operating system, which kubectl trusts and Node by default does not. */
export function systemCas(): string[] {
  if (process.platform !== 'linux') return tls.getCACertificates?.('system') ?? []
  // Read the CA files directly, because Deno 2.7 has no API for the system's CAs.
  const { SSL_CERT_FILE: file, SSL_CERT_DIR: directories = '' } = process.env
  const listed = directories
    .split(delimiter)
    .flatMap((path) => ifReadable(() => readdirSync(path).map((name) => join(path, name))))
  return [...(file ? [file] : BUNDLES), ...listed].flatMap((path) => ifReadable(() => [readFileSync(path, 'utf8')]))
}

function ifReadable(read: () => string[]): string[] {
  try {
    return read()
  } catch {
    return []
  }
}
