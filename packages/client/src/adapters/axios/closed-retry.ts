// axios-retry resends a failed config after its own delay, without the transform of `rejoin.ts`. If a teardown has
// closed and detached the session by then, only the config itself can still stop the request.
import type { AxiosAdapter } from 'axios'
import { closerOf, sessionClosedError } from '../../lib/closer.ts'
import { withLastFailure } from '../../lib/timeout-error.ts'
import { withoutCredentials } from '../../lib/without-credentials.ts'
import { parseRequest } from '../../protocol/request-path.ts'
import type { Requester } from '../../session/internal.ts'
import { inheritHistory } from '../../failures/write-outcome.ts'
import { type BareInstance, type Config, urlOf } from './attempt.ts'
import { toAxiosError } from './errors.ts'

/** Once the session has closed, a failed request's `config.adapter` becomes one that rejects. */
export function rejectRetryAfterClose(config: Config, failure: unknown, bare: BareInstance, session: Requester): void {
  if (config.freshRead === false) return
  if (!parseRequest(config.method!, urlOf(config, bare), undefined, session.options.servers)) return
  const reject: AxiosAdapter = async (resent: Config) => {
    resent['axios-retry'] = { ...resent['axios-retry'], retries: 0 }
    const closed = withLastFailure(sessionClosedError(), withoutCredentials(failure, false))
    const error = await toAxiosError(closed, resent, bare)
    inheritHistory(error, failure)
    throw error
  }
  let { adapter } = config
  Reflect.defineProperty(config, 'adapter', {
    get: () => (closerOf(session).isClosed ? reject : adapter),
    set(value: Config['adapter']) {
      adapter = value
    },
    enumerable: true,
    configurable: true,
  })
}
