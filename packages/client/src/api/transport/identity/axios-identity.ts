import type { AxiosLike } from '../../../adapters/axios/as-fetch.ts'
import type { Identity } from './identity.ts'

/** The part of an axios request's configuration that can authenticate it. */
interface AxiosCredentials {
  auth?: unknown
  readonly baseURL?: string | undefined
  readonly httpsAgent?: { readonly options?: { readonly cert?: unknown; readonly pfx?: unknown } }
}

/**
 * Wraps an axios instance so that it sends every request as `identity`. The wrapper sets the credentials just before
 * sending, so they override any from axios defaults or interceptors. That holds even if an interceptor resends the
 * request after a 401.
 *
 * @throws TypeError if the instance has credentials that take precedence over a token and cannot be removed
 */
export function axiosAs(instance: AxiosLike, identity: Identity): AxiosLike {
  function enforceIdentity(this: AxiosCredentials, data: unknown, headers: Record<string, unknown>): unknown {
    if (identity.hasToken) {
      refuseFixedCredentials(this)
      delete this.auth
    }
    for (const name of Object.keys(headers)) if (identity.replaces(name.toLowerCase())) delete headers[name]
    Object.assign(headers, identity.headers)
    return data
  }
  if (identity.hasToken) refuseFixedCredentials(instance.defaults)
  return {
    defaults: instance.defaults,
    request(config) {
      const { transformRequest = [] } = { ...instance.defaults, ...config } as { transformRequest?: unknown }
      return instance.request({ ...config, transformRequest: [transformRequest, enforceIdentity].flat() })
    },
  }
}

function refuseFixedCredentials({ baseURL = '', httpsAgent }: AxiosCredentials): void {
  if (!httpsAgent?.options?.cert && !httpsAgent?.options?.pfx && !/^\w+:\/\/[^/]*@/.test(baseURL)) return
  throw new TypeError(
    'KubeClient.with: the client certificate or URL password of the axios instance would take precedence over "token"; use an instance without it',
  )
}
