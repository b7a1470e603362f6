import * as oauth from 'oauth4webapi'
import { responseText } from '../../adapters/streams.ts'
import { excerpt } from '../../api/kube-error.ts'
import { systemClock } from '../../lib/clock.ts'
import { jsonOf, messageOf } from '../../lib/platform.ts'
import { HttpClient } from '../http/http-client.ts'
import { KUBECTL_PROFILE } from '../profile.ts'
import { authorityProblem } from '../kubeconfig/problems.ts'
import { readPem } from '../kubeconfig/read.ts'
import type { ProviderConfig } from '../kubeconfig/types.ts'

const REFRESH_TIMEOUT_MS = 30_000

type RequestOptions = oauth.DiscoveryRequestOptions & oauth.TokenEndpointRequestOptions

/**
 * Redeems the refresh token, and returns the kubeconfig fields to update. Like kubectl, it leaves checking the new
 * token's claims to the API server.
 */
export async function refreshTokens(config: ProviderConfig): Promise<ProviderConfig> {
  const address = String(config['idp-issuer-url'])
  if (!/^https?:/i.test(address) || !URL.canParse(address)) throw new Error('"idp-issuer-url" must be an https:// URL')
  const ca = readPem(config, 'idp-certificate-authority')
  const client = new HttpClient({ tls: ca ? { ca } : {}, profile: KUBECTL_PROFILE }, systemClock)
  const issuer = new URL(address)
  const signal = AbortSignal.timeout(REFRESH_TIMEOUT_MS)
  const options: RequestOptions = {
    [oauth.allowInsecureRequests]: issuer.protocol === 'http:',
    [oauth.customFetch]: (
      url: string,
      { method, headers, body }: oauth.CustomFetchOptions<string, URLSearchParams | undefined>,
    ) =>
      client.fetch(
        { url: new URL(url), method, headers, body: body?.toString(), signal },
        // A request body contains the refresh token, so such a request follows only same-origin redirects.
        { followRedirects: body ? 'same-origin' : true },
      ),
  }
  try {
    return await redeem(await discover(issuer, options), config, options)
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

async function discover(issuer: URL, options: RequestOptions): Promise<oauth.AuthorizationServer> {
  const response = await oauth.discoveryRequest(issuer, options)
  const { token_endpoint } = await fieldsOf(response)
  if (response.ok && token_endpoint) return { issuer: issuer.href, token_endpoint }
  throw new Error(`discovery returned ${response.status} without a token_endpoint; check "idp-issuer-url"`)
}

async function redeem(
  server: oauth.AuthorizationServer,
  config: ProviderConfig,
  options: RequestOptions,
): Promise<ProviderConfig> {
  const { 'client-id': id = '', 'client-secret': secret, 'refresh-token': refreshToken = '' } = config
  // Like kubectl, send the client secret as Basic auth first, and then in the body. Providers may accept only one.
  const methods = secret ? [oauth.ClientSecretBasic(secret), oauth.ClientSecretPost(secret)] : [oauth.None()]
  let problem = ''
  for (const method of methods) {
    const response = await oauth.refreshTokenGrantRequest(server, { client_id: id }, method, refreshToken, options)
    const { id_token, refresh_token, error, error_description } = await fieldsOf(response)
    if (response.ok && id_token) return { 'id-token': id_token, 'refresh-token': refresh_token || refreshToken }
    if (response.ok) throw new Error('the response has no id_token; log in again with the "openid" scope')
    // Redact the secrets, because some providers quote the rejected credential in their error.
    const text = [response.status, error, error_description].join(' ')
    problem = excerpt(withoutSecrets(text, [refreshToken, secret]))
  }
  throw new Error(`the provider responded with ${problem}; log in again`)
}

function withoutSecrets(text: string, secrets: readonly (string | undefined)[]): string {
  const forms = secrets.flatMap((secret) => (secret ? [secret, encodeURIComponent(secret)] : []))
  return forms.reduce((rest, secret) => rest.replaceAll(secret, 'REDACTED'), text)
}

async function fieldsOf(response: Response): Promise<Record<string, string | undefined>> {
  return Object(jsonOf(await responseText(response))) as Record<string, string | undefined>
}
