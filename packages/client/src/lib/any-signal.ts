import { type LinkedSignal, anySignal } from '@freshread/core/apiserver'

export { type LinkedSignal, anySignal }

/** Runs `work` with a signal that aborts when any source aborts. Detaches the signal when the work ends. */
export async function withAnySignal<T>(
  sources: Parameters<typeof anySignal>[0],
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const { signal, release } = anySignal(sources)
  try {
    return await work(signal)
  } finally {
    release()
  }
}

let releases: FinalizationRegistry<WeakRef<() => void>> | undefined

/** Releases a signal once `owner` is garbage-collected. Use it for a response body that may never be read. */
export function releaseWith(owner: object, { release }: LinkedSignal): void {
  // Some edge runtimes have no finalizers.
  if (typeof FinalizationRegistry === 'undefined') return
  releases ??= new FinalizationRegistry(callIfAlive)
  // The registry must not keep `owner` alive, so it holds `release` weakly. `release` references the source signals,
  // whose listeners may reference `owner`. The source signals keep `release` alive for as long as it is needed.
  releases.register(owner, new WeakRef(release))
}

function callIfAlive(reference: WeakRef<() => void>): void {
  reference.deref()?.()
}
