import type { FreshReadSession, SessionEvents } from '../session/index.ts'

/** Adds several listeners to a session. Returns a function that removes them. */
export function subscribe(session: FreshReadSession, listeners: Partial<SessionEvents>): () => void {
  const entries = Object.entries(listeners) as [event: keyof SessionEvents, listener: () => void][]
  for (const [event, listener] of entries) session.on(event, listener)
  return () => {
    for (const [event, listener] of entries) session.off(event, listener)
  }
}
