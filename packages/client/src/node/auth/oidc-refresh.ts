import { systemClock } from '../../lib/clock.ts'
import { messageOf } from '../../lib/platform.ts'
import { HttpClient } from '../http/http-client.ts'
import { KUBECTL_PROFILE } from '../profile.ts'
import { authorityProblem } from '../kubeconfig/problems.ts'
import { readPem } from '../kubeconfig/read.ts'
import type { ProviderConfig } from '../kubeconfig/types.ts'

const REFRESH_TIMEOUT_MS = 30_000

/**
 * Redeems the refresh token, and returns the kubeconfig fields to update. Like kubectl, it leaves checking the new
 * token's claims to the API server.
 */
export async function refreshTokens(config: ProviderConfig): Promise<ProviderConfig> {
  const address = String(config['idp-issuer-url'])
  if (!/^https?:/i.test(address) || !URL.canParse(address)) throw new Error('"idp-issuer-url" must be an https:// URL')
  const { requestGrant } = await import('./oauth-grant.ts')
  const ca = readPem(config, 'idp-certificate-authority')
  const client = new HttpClient({ tls: ca ? { ca } : {}, profile: KUBECTL_PROFILE }, systemClock)
  const signal = AbortSignal.timeout(REFRESH_TIMEOUT_MS)
  try {
    return await requestGrant(new URL(address), config, (url, { method, headers, body }) =>
      client.fetch(
        { url: new URL(url), method, headers, body: body?.toString(), signal },
        // A request body contains the refresh token, so such a request follows only same-origin redirects.
        { followRedirects: body ? 'same-origin' : true },
      ),
    )
  } catch (error) {
    throw explainCertificateError(error, config)
  } finally {
    client.close()
  }
}

/** Rewrites a certificate error to name the OIDC provider's CA field instead of the cluster's. */
function explainCertificateError(cause: unknown, config: ProviderConfig): unknown {
  if (!messageOf(cause).includes('"certificate-authority"')) return cause
  const untrusted = 'its certificate is not trusted; set "idp-certificate-authority" to its CA'
  return new Error(authorityProblem(config, 'idp-certificate-authority') ?? untrusted, { cause })
}
