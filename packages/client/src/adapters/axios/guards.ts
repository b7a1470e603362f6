// These checks run inside axios, because axios follows redirects and buffers the body before it returns a response.
// Each check is installed by a request transform. Transforms run after the interceptors, so a check can preserve the
// hooks and the signal that an interceptor has set.
import { onAbort } from '../../lib/signal.ts'
import { bodyTooLarge } from '../../protocol/body.ts'
import type { ResponseHead } from '../fetch/response.ts'
import { lostWriteError } from '../redirected-write.ts'

const CUT_BODY = { name: 'AxiosError', code: 'ERR_BAD_RESPONSE', message: 'stream has been aborted' }

interface Config {
  adapter?: unknown
  signal?: AbortSignal
  beforeRedirect?(next: { method: string; href: string }, response?: { statusCode: number }, ...rest: unknown[]): void
  onDownloadProgress?(progress: { total?: number }): void
}

/** A check that can abort one request. It stores the reason, because axios or an interceptor may replace the error. */
export interface Guard {
  transformRequest(this: Config, data: unknown): unknown
  /** The result of the request, if the guard has stopped it. */
  outcome?: ResponseHead | Error
  release?(): void
  /** Changes an error to the form that axios would have thrown without this guard. */
  restore?(error: unknown): void
}

/** Stops the http adapter at a redirect that would turn a write into a GET. */
export function methodGuard(method: string): Guard {
  const guard: Guard = {
    transformRequest(data) {
      const { beforeRedirect } = this
      this.beforeRedirect = (next, response, ...rest) => {
        beforeRedirect?.(next, response, ...rest)
        if (next.method === method.toUpperCase()) return
        const error = lostWriteError(method, next.href)
        // Early versions of axios 1 do not pass the response.
        guard.outcome = response ? { status: response.statusCode, headers: { location: next.href } } : error
        throw error
      }
      return data
    },
  }
  return guard
}

/** Stops a download early if its `Content-Length` exceeds `limit`. axios itself would first read `limit` bytes. */
export function lengthGuard(limit: number): Guard {
  const guard: Guard = {
    transformRequest(data) {
      const { signal, onDownloadProgress } = this
      // Skip the size check if the request has a custom adapter and no signal. The check sets `config.signal`, and the
      // adapter might then not install its own signal.
      if (!signal && typeof this.adapter === 'function') return data
      const controller = new AbortController()
      guard.release?.()
      guard.release = onAbort(signal, () => controller.abort(signal?.reason))
      this.signal = controller.signal
      this.onDownloadProgress = (progress) => {
        onDownloadProgress?.(progress)
        if ((progress.total ?? 0) > limit) controller.abort((guard.outcome = bodyTooLarge(limit)))
      }
      return data
    },
    restore(error) {
      // Restore axios' usual error for a truncated body. With `onDownloadProgress`, axios uses Node's error instead.
      const { isAxiosError, message } = Object(error) as { isAxiosError?: boolean; message?: string }
      if (isAxiosError && message === 'aborted') Object.assign(error as object, CUT_BODY)
    },
  }
  return guard
}
