// The OAuth requests of an OIDC refresh. This module is loaded on demand. It must not import the HTTP client, or esbuild
// wraps all of connect() in lazy initializers, from which it cannot drop unused code.
import * as oauth from 'oauth4webapi'
import { responseText } from '../../adapters/streams.ts'
import { excerpt } from '../../api/kube-error.ts'
import { jsonOf } from '../../lib/platform.ts'
import type { ProviderConfig } from '../kubeconfig/types.ts'

type RequestOptions = oauth.DiscoveryRequestOptions & oauth.TokenEndpointRequestOptions
type Send = (url: string, init: oauth.CustomFetchOptions<string, URLSearchParams | undefined>) => Promise<Response>

/** Finds the issuer's token endpoint, and redeems the refresh token there. */
export async function requestGrant(issuer: URL, config: ProviderConfig, send: Send): Promise<ProviderConfig> {
  const options: RequestOptions = {
    [oauth.allowInsecureRequests]: issuer.protocol === 'http:',
    [oauth.customFetch]: send,
  }
  return redeem(await discover(issuer, options), config, options)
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
