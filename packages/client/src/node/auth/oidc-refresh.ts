import * as oauth from 'oauth4webapi'
import { responseText } from '../../adapters/streams.ts'
import { excerpt } from '../../api/kube-error.ts'
import { systemClock } from '../../lib/clock.ts'
import { jsonOf } from '../../lib/platform.ts'
import { HttpClient } from '../http/http-client.ts'
import { KUBECTL_PROFILE } from '../profile.ts'
import { readPem } from '../kubeconfig/read.ts'
import type { ProviderConfig } from '../kubeconfig/types.ts'

const REFRESH_TIMEOUT_MS = 30_000

type RequestOptions = oauth.DiscoveryRequestOptions & oauth.TokenEndpointRequestOptions

/** Redeems the refresh token, and returns the fields to update. As with kubectl, only the API server checks the claims. */
export async function refreshTokens(config: ProviderConfig): Promise<ProviderConfig> {
  const ca = readPem(config, 'idp-certificate-authority')
  const client = new HttpClient({ tls: ca ? { ca } : {}, profile: KUBECTL_PROFILE }, systemClock)
  const issuer = new URL(config['idp-issuer-url']!)
  const signal = AbortSignal.timeout(REFRESH_TIMEOUT_MS)
  const options: RequestOptions = {
    [oauth.allowInsecureRequests]: issuer.protocol === 'http:',
    [oauth.customFetch]: (
      url: string,
      { method, headers, body }: oauth.CustomFetchOptions<string, URLSearchParams | undefined>,
    ) => client.fetch({ url: new URL(url), method, headers, body: body?.toString(), signal }),
  }
  try {
    return await redeem(await discover(issuer, options), config, options)
  } finally {
    client.close()
  }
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
  // Providers differ in where they accept the secret. kubectl tries both places in this order.
  const methods = secret ? [oauth.ClientSecretBasic(secret), oauth.ClientSecretPost(secret)] : [oauth.None()]
  let problem = ''
  for (const method of methods) {
    const response = await oauth.refreshTokenGrantRequest(server, { client_id: id }, method, refreshToken, options)
    const { id_token, refresh_token, error, error_description } = await fieldsOf(response)
    if (response.ok && id_token) return { 'id-token': id_token, 'refresh-token': refresh_token || refreshToken }
    if (response.ok) throw new Error('the response has no id_token; log in again with the "openid" scope')
    problem = excerpt([response.status, error, error_description].join(' '))
  }
  throw new Error(`the provider responded with ${problem}; log in again`)
}

async function fieldsOf(response: Response): Promise<Record<string, string | undefined>> {
  return Object(jsonOf(await responseText(response))) as Record<string, string | undefined>
}
