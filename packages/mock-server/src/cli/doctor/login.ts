import type { KubeClient, SessionEvents } from '@freshread/client'
import { ABSENT_NAME, type Reader } from './reader.ts'

/** Long enough for a person to fetch an MFA code, or to log in with a browser. */
export const LOGIN_MS = 120_000

export class LoginTimeout extends Error {
  constructor() {
    super(`the login did not finish within ${LOGIN_MS / 1000} s; complete it with "kubectl get pods", and try again`)
  }
}

/**
 * Resolves when the client's login has ended. It does not report a failure, so start another request first: that one
 * shares the login, and gets its error without a second prompt.
 *
 * The client has no call that only logs in. But it announces a read's first attempt between the login and sending it,
 * so this function starts a read and aborts it at that moment.
 */
export async function waitForLogin(reader: Reader, kube: KubeClient): Promise<void> {
  const loggedIn = new AbortController()
  const onAttempt: SessionEvents['try'] = ({ request }) => {
    if (request.resource === 'pods') loggedIn.abort()
  }
  const { options } = reader
  const signal = AbortSignal.any([loggedIn.signal, options.signal])
  const query = { fieldSelector: ABSENT_NAME, resourceVersion: '0' }
  kube.session.on('try', onAttempt)
  await kube.request({ method: 'GET', path: '/api/v1/pods', query }, { ...options, signal }).catch(() => {})
  kube.session.off('try', onAttempt)
  if (options.signal.aborted) throw new LoginTimeout()
}
