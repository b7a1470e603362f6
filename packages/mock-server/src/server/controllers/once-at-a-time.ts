/** Makes a function that has `run` run soon: never twice at once, and once more when it was asked for meanwhile. */
export function onceAtATime(run: () => Promise<void>): () => void {
  let state: 'idle' | 'running' | 'again' = 'idle'
  const work = async (): Promise<void> => {
    do {
      state = 'running'
      // The storage may be out of reach for the moment; the next change tries again.
      await run().catch(() => undefined)
    } while ((state as string) === 'again')
    state = 'idle'
  }
  return () => {
    if (state === 'idle') void Promise.resolve().then(work)
    state = state === 'idle' ? 'running' : 'again'
  }
}
