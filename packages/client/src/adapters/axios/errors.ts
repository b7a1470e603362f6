// Creates errors with the classes of the application's copy of axios, which an instance does not expose.
import { recast } from '../../lib/copy-error.ts'
import type { BareInstance, Config } from './attempt.ts'

/** Returns a new `CanceledError`. axios throws one for an aborted request, without sending it. */
function canceledError(bare: BareInstance): Promise<Error> {
  const request = async (): Promise<unknown> => bare.request({ signal: { aborted: true } })
  return request().catch((error: unknown) => error) as Promise<Error>
}

/** Converts one of the session's own errors to an `AxiosError`, which is the superclass of `CanceledError`. */
export async function toAxiosError(error: Error, config: Config, bare: BareInstance): Promise<Error> {
  const canceled = Object.getPrototypeOf(await canceledError(bare)) as object
  const { constructor } = Object.getPrototypeOf(canceled) as { constructor: ErrorConstructor }
  return Object.assign(recast(error, constructor), { config })
}
