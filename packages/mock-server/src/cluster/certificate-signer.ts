import { decodeBase64 } from '../lib/go/base64.ts'
import type { CertificateAuthority, SigningPolicy } from '../lib/certificate-authority.ts'
import { formatTime } from '../lib/format-time.ts'
import { pemBlocks } from '../lib/go/pem.ts'
import { reconcileEach } from './controllers/common/reconciler.ts'
import type { ClusterContext } from './framework/component.ts'
import type { CertificateSigningRequest } from './framework/objects.ts'
import { Warnings } from './warnings.ts'

/**
 * Returns the CA of the `kube-apiserver-client` signer, or `undefined` in a browser, where the cluster cannot sign
 * certificates.
 */
export type SignerSource = () => Promise<CertificateAuthority | undefined>

const CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client'
const CLIENT_AUTH = 'client auth'
const KEY_USAGES = new Map<string, SigningPolicy['keyUsages'][number]>([
  ['digital signature', 'digitalSignature'],
  ['key encipherment', 'keyEncipherment'],
])
const MAX_LIFETIME_MS = 365 * 24 * 3_600_000
const BACKDATE_MS = 5 * 60_000
/**
 * A certificate with at least this lifetime has both `notBefore` and `notAfter` backdated by `BACKDATE_MS`. A
 * shorter-lived certificate has only `notBefore` backdated, so that it stays usable for its full lifetime.
 */
const LONG_LIFETIME_MS = 8 * 3_600_000

/** Signs approved CSRs for the `kube-apiserver-client` signer (`pkg/controller/certificates/signer`). */
export function certificateSigner(context: ClusterContext, signer: SignerSource): void {
  const api = context.api('certificatesigningrequests')
  const warnings = new Warnings()
  reconcileEach(context, 'csrsigning', 'certificatesigningrequests', async (request) => {
    if (!awaitsCertificate(request)) return
    const { spec, status } = request
    const authority = spec.signerName === CLIENT_SIGNER ? await signer() : undefined
    if (!authority) return warnings.once([spec.signerName], notSigned(request))
    const message = usageError(spec.usages ?? [])
    if (message === undefined) {
      const pem = sign(authority, request)
      if (pem === undefined) return warnings.once([request.metadata.uid], unreadable(request))
      await api.status.update({ ...request, status: { ...status, certificate: btoa(pem) } })
      return
    }
    const lastUpdateTime = formatTime(context.clock.now())
    const failed = { type: 'Failed', status: 'True', reason: 'SignerValidationFailure', message, lastUpdateTime }
    await api.status.update({ ...request, status: { conditions: [...status.conditions!, failed] } })
  })
}

function awaitsCertificate({ status: { certificate, conditions = [] } }: CertificateSigningRequest): boolean {
  const types = new Set(conditions.map(({ type }) => type))
  return !certificate && types.has('Approved') && !types.has('Denied') && !types.has('Failed')
}

/**
 * Returns the signed certificate as PEM, or `undefined` if the CSR cannot be parsed. The API rejects malformed CSRs, so
 * such a CSR can only come from a loaded dump.
 */
function sign(authority: CertificateAuthority, request: CertificateSigningRequest): string | undefined {
  try {
    const [block] = pemBlocks(decodeBase64(request.spec.request))
    return block && authority.signRequest(block.bytes, policyOf(request))
  } catch {
    return undefined
  }
}

function unreadable({ metadata }: CertificateSigningRequest): string {
  return `CertificateSigningRequest ${metadata.name} gets no certificate, because its spec.request is not a readable PEM request`
}

function usageError(usages: readonly string[]): string | undefined {
  const invalid = usages.find((usage) => usage !== CLIENT_AUTH && !KEY_USAGES.has(usage))
  if (invalid !== undefined) return `invalid usage for client certificate: ${invalid}`
  return usages.includes(CLIENT_AUTH) ? undefined : `missing required usage for client certificate: ${CLIENT_AUTH}`
}

function policyOf({ spec: { expirationSeconds = Infinity, usages = [] } }: CertificateSigningRequest): SigningPolicy {
  const lifetime = Math.min(expirationSeconds * 1000, MAX_LIFETIME_MS)
  // TLS validates certificates against the real time, even if the server has a fake clock.
  const now = Date.now()
  return {
    notBefore: new Date(now - BACKDATE_MS),
    notAfter: new Date(now + lifetime - (lifetime < LONG_LIFETIME_MS ? 0 : BACKDATE_MS)),
    keyUsages: usages.flatMap((usage) => KEY_USAGES.get(usage) ?? []),
  }
}

function notSigned({ metadata, spec }: CertificateSigningRequest): string {
  const reason =
    spec.signerName === CLIENT_SIGNER
      ? 'the cluster cannot sign in a browser'
      : `the cluster has no signer ${spec.signerName}, only ${CLIENT_SIGNER}`
  return (
    `CertificateSigningRequest ${metadata.name} is approved, but ${reason}. ` +
    'It stays without a certificate until your own signer or test sets status.certificate'
  )
}
