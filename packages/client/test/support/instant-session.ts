// Sessions for tests over real sockets. Every timer fires at once, so no retry costs time. That includes the timers of
// a held write's probes, so a test that writes after a failure needs `waitForServerMs: 0`.
import type { FreshReadSession, SessionOptions } from '../../src/index.ts'
import { PODS, type RecordingServer, instantSession as withInstantClock } from './stubs/recording-server.ts'

/** A session whose waits end immediately. It lifts a `KubeClient`'s default timeout, which would end every call. */
export function instantSession(options: SessionOptions = {}): FreshReadSession {
  return withInstantClock({ timeoutMs: Infinity, ...options })
}

/** A session that has created the Pod, and adds the pin 7 to every read, whatever its URL. */
export async function pinnedSession(server: RecordingServer): Promise<FreshReadSession> {
  const session = instantSession({ plainReads: 'pin' })
  await session.fetch(server.url + PODS, { method: 'POST', body: '{}' })
  server.requests.length = 0
  return session
}
