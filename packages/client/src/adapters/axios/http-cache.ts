import { tryRead } from '../../lib/thrown.ts'
import { baseUrl } from '../../protocol/request-path.ts'
import type { CacheBypass } from '../../session/internal.ts'
import { type Config, type Transform, usesXhr } from './attempt.ts'

/**
 * Returns a request transform that makes an attempt skip the browser's HTTP cache. Only a transform sees the URL, cache
 * mode, header and adapter that the instance's defaults and interceptors have chosen.
 */
export function skippingHttpCache({ mayUseHeader, onHeader }: CacheBypass): Transform {
  return function (this: Config, data, headers) {
    if (headers.has('cache-control') || (this.fetchOptions as RequestInit | undefined)?.cache) return data
    if (!usesXhr(this)) this.fetchOptions = { ...this.fetchOptions, cache: 'no-store' }
    // Across origins, the API server's preflight refuses this header.
    else if (mayUseHeader && originOf(this) === globalThis.origin) {
      // After Back, Firefox ignores `no-cache` alone.
      headers.set('Cache-Control', 'no-cache, no-store')
      // Check the config instead of the error, which an interceptor may replace.
      const timesOutAt = performance.now() + (this.timeout || Infinity)
      onHeader?.(() => !!(this.signal?.aborted || this.cancelToken?.reason) || performance.now() >= timesOutAt)
    }
    return data
  }
}

function originOf({ baseURL, url = '' }: Config): string | undefined {
  // A relative URL is invalid in a worker that has a `blob:` URL.
  return tryRead(() => new URL(url, baseURL ? new URL(baseURL, baseUrl()) : baseUrl()).origin)
}
