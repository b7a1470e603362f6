/** Returns a function that schedules `run`. Runs never overlap, and calls during a run cause one more run afterwards. */
export function onceAtATime(run: () => Promise<void>): () => void {
  let state: 'idle' | 'running' | 'again' = 'idle'
  const work = async (): Promise<void> => {
    do {
      state = 'running'
      // Ignore errors, such as a temporarily unreachable storage. The next change triggers a retry.
      await run().catch(() => undefined)
    } while ((state as string) === 'again')
    state = 'idle'
  }
  return () => {
    if (state === 'idle') void Promise.resolve().then(work)
    state = state === 'idle' ? 'running' : 'again'
  }
}
