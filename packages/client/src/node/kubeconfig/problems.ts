// Finds the field behind a failed handshake or a 401. These checks run only after a failure, because an invalid field
// is often harmless: a CA is unused with insecure-skip-tls-verify, and files are briefly inconsistent during a rotation.
// No message quotes a value.
import { X509Certificate, createPrivateKey } from 'node:crypto'
import { type Credential, tokenExpiry } from '../auth/credential-cache.ts'
import { suspectSettings } from '../http/errors.ts'
import { normalizePrivateKey } from '../http/private-key.ts'
import { type PemFields, readPem } from './read.ts'
import type { Entry, ResolvedContext, User } from './types.ts'

/** A certificate or key, with the name of its source. */
export interface Pem {
  readonly field: string
  readonly text: string
  /** The value of a `-data` field. */
  readonly encoded?: string | undefined
}

const PLACEHOLDER = /^(DATA\+OMITTED|REDACTED)$/
const PLACEHOLDER_PROBLEM = 'is a placeholder from "kubectl config view"; export the kubeconfig again with --raw'
const CERTIFICATE_BLOCK = /-----BEGIN [A-Z\d ]*CERTIFICATE-----[^-]*(-----END [A-Z\d ]+-----)?/g

/** Prefixes a problem with the kubeconfig entry and file that contain it. */
export function describeProblem(kind: string, { name, file }: Omit<Entry<unknown>, 'value'>, problem: string): string {
  return `Invalid ${kind} "${name}" in ${file}: ${problem}`
}

/** The invalid field that explains a connection's error, if there is one. */
export function tlsProblem(context: ResolvedContext, credential: Credential, error: unknown): string | undefined {
  const { url, cluster, clusterSource, user } = context
  if (url.protocol !== 'https:') return undefined
  const suspects = suspectSettings(error)
  const isCaSuspect = suspects.includes('ca') && cluster['insecure-skip-tls-verify'] !== true
  const ca = isCaSuspect && authorityProblem(cluster, 'certificate-authority')
  if (ca) return describeProblem('cluster', clusterSource, ca)
  const problem = suspects.includes('keyPair') ? keyPairProblem(context, credential) : undefined
  return problem && describeProblem('user', user, problem)
}

/** Describes a defect in the credentials that would explain a 401, if there is one. */
export function credentialProblem(context: ResolvedContext, credential: Credential): string | undefined {
  const { user } = context
  const password = PLACEHOLDER.test(user.value.password ?? '') ? `"password" ${PLACEHOLDER_PROBLEM}` : undefined
  const problem = tokenProblem(credential) ?? keyPairProblem(context, credential) ?? password
  return problem && describeProblem('user', user, problem)
}

/** Reports a client certificate without a key. Its user connects anonymously, and usually gets a 403 instead of a 401. */
export function missingKeyProblem(user: User): string | undefined {
  const field = (['client-certificate', 'client-certificate-data'] as const).find((name) => user[name])
  if (!field || user['client-key'] || user['client-key-data']) return undefined
  return `"${field}" has no key; set "client-key" or "client-key-data"`
}

export function authorityProblem<Field extends string>(entry: PemFields<Field>, field: Field): string | undefined {
  const ca = pemOf(entry, field)
  return ca && certificateProblem(ca)
}

function tokenProblem({ token, tokenSource = 'the token' }: Credential): string | undefined {
  if (!token) return undefined
  if (typeof token !== 'string') return `${tokenSource} is not a string; put it in quotes`
  if (PLACEHOLDER.test(token)) return `${tokenSource} ${PLACEHOLDER_PROBLEM}`
  if (/^bearer /i.test(token)) return `${tokenSource} starts with "Bearer"; remove that word`
  if (token.startsWith(btoa('eyJ'))) return `${tokenSource} is still base64-encoded, as in a Secret; decode it`
  const expiry = tokenExpiry(token)
  return expiry && expiry < Date.now()
    ? `${tokenSource} expired at ${new Date(expiry).toISOString()}; log in again`
    : undefined
}

function keyPairProblem({ user }: ResolvedContext, credential: Credential): string | undefined {
  const fromPlugin = (field: string, text: string | undefined): Pem | undefined =>
    text ? { field: `the plugin's "${field}"`, text } : undefined
  const cert = fromPlugin('clientCertificateData', credential.cert) ?? pemOf(user.value, 'client-certificate')
  if (!cert) return undefined
  const key = fromPlugin('clientKeyData', credential.key) ?? pemOf(user.value, 'client-key')
  // Report only a plugin's missing key. `missingKeyProblem` covers the kubeconfig's own certificate.
  if (!key) return credential.cert && `${cert.field} has no key; set "clientKeyData"`
  return pairProblem(cert, key) ?? validityProblem(cert)
}

/** Describes the problem if a certificate or its key is malformed, or if they do not match. */
export function pairProblem(cert: Pem, key: Pem): string | undefined {
  const text = normalizePrivateKey(key.text)
  const problem = certificateProblem(cert) ?? keyProblem({ ...key, text })
  if (problem || new X509Certificate(cert.text).checkPrivateKey(createPrivateKey(text))) return problem
  return `${cert.field} and ${key.field} do not belong together; use the key of that certificate`
}

function validityProblem(cert: Pem): string | undefined {
  const { validFrom, validTo } = new X509Certificate(cert.text)
  if (Date.now() > Date.parse(validTo)) return `${cert.field} expired on ${validTo}; renew it`
  return Date.now() < Date.parse(validFrom)
    ? `${cert.field} is not valid until ${validFrom}; check this machine's clock`
    : undefined
}

export function certificateProblem(pem: Pem): string | undefined {
  const blocks: string[] = pem.text.match(CERTIFICATE_BLOCK) ?? []
  if (blocks.length === 0) return formatProblem(pem, 'certificate')
  const damaged = blocks.findIndex((block) => fails(() => new X509Certificate(block)))
  return damaged < 0 ? undefined : `certificate ${damaged + 1} of ${pem.field} is damaged; copy it again`
}

function keyProblem(pem: Pem): string | undefined {
  if (pem.text.includes('ENCRYPTED')) return `${pem.field} is encrypted; remove its passphrase with "openssl pkey"`
  return fails(() => createPrivateKey(pem.text)) ? formatProblem(pem, 'private key') : undefined
}

function formatProblem({ field, text, encoded = '' }: Pem, expected: string): string {
  if (PLACEHOLDER.test(encoded)) return `${field} ${PLACEHOLDER_PROBLEM}`
  if (encoded.includes('-----BEGIN')) return `${field} is PEM text; encode it as base64`
  if (text.startsWith(btoa('-----BEGI'))) return `${field} has no valid ${expected}; decode its base64 once`
  return `${field} ${text.trim() ? `has no valid ${expected}` : 'is empty'}; provide a ${expected} in PEM format`
}

function pemOf<Field extends string>(entry: PemFields<Field>, field: Field): Pem | undefined {
  const text = readPem(entry, field)
  if (text === undefined) return undefined
  if (entry[field]) return { field: `"${field}" (${entry[field]})`, text }
  return { field: `"${field}-data"`, text, encoded: String(entry[`${field}-data`]) }
}

function fails(parse: () => unknown): boolean {
  try {
    parse()
    return false
  } catch {
    return true
  }
}
