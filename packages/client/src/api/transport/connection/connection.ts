// Lends a client's server, credentials and connections to an adapter, whose session then owns the deadline.
import type { Connection, ConnectionCall } from '../../../adapters/connection.ts'
import type { HttpTransport } from '../../../adapters/http-transport.ts'
import { withDeadline } from '../../../lib/deadline.ts'
import { markLoginError } from '../../../lib/login-errors.ts'
import { AttemptLogin } from '../attempt-login.ts'
import { givenTimeoutMs, withDefaultTimeout } from '../options/default-timeout.ts'
import { toRawRequest } from './fetch-arguments.ts'
import type { KubeSender } from '../kube-request.ts'
import { refuseHiddenRedirect, refuseIdentityHeaders, sendRawRequest, targetBelow } from './raw-request.ts'
import { transportOf } from '../transport.ts'

export function createConnection(client: KubeSender): Connection {
  const transport = transportOf(client)
  const { link, http, lifetime } = transport
  const timeoutMs = givenTimeoutMs(client)
  return {
    baseURL: link.publicURL,
    defaults: transport.withDefaults(timeoutMs === undefined ? {} : { timeoutMs }),
    isShareable: !!http.shareable && link.headerSource.isStatic,
    header: (name) => transport.headers[name] ?? http.defaultHeader?.(name),
    check(url, headerNames) {
      targetBelow(link.publicURL, url)
      refuseIdentityHeaders(headerNames)
    },
    follow: (signal) => lifetime.follow(signal),
    open: () => openCall(client),
  }
}

function openCall(client: KubeSender): ConnectionCall {
  const transport = transportOf(client)
  const { link, http, session } = transport
  // A request with its own token needs no login. Only a `headers` function knows whether it will supply one.
  const needsLogin = http.login && link.headerSource.isStatic && !('authorization' in transport.headers)
  let loggedIn: AttemptLogin | undefined

  const login: ConnectionCall['login'] = async (signal) => {
    const attempt = new AttemptLogin(http)
    // No timer of the adapter runs during a login, so it needs a limit of its own.
    const limits = withDefaultTimeout(client, { signal })
    const run = (limited: AbortSignal | undefined): Promise<boolean> => attempt.run(transport.headers, limited)
    const hasSucceeded = await withDeadline(session.options.clock, limits, run, () => 'the login')
    loggedIn = attempt
    return hasSucceeded
  }

  const send: ConnectionCall['send'] = async (input, init) => {
    let isSent = false
    const sendOnce: HttpTransport['send'] = async (url, request) => {
      // Credentials serve one request, so that a resend after a 401 gets new ones.
      const sender = loggedIn && !('authorization' in request.headers) ? loggedIn : http
      loggedIn = undefined
      isSent = true
      const response = await sender.send(url, request)
      isSent = response.status !== 401
      return response
    }
    try {
      const response = await sendRawRequest(transport, toRawRequest(link.publicURL, input, init), sendOnce)
      refuseHiddenRedirect(response)
      return response
    } catch (error) {
      // An abort's reason can also end other requests, which were sent.
      if (!isSent && !init?.signal?.aborted && !(input as Partial<Request>).signal?.aborted) markLoginError(error)
      throw error
    }
  }
  return { login: needsLogin ? login : undefined, send }
}
