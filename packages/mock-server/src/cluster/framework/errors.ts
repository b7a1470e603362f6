import { KubeError } from '@freshread/client'

/** Whether `error` is an API response with one of the status codes. */
export function hasStatus(error: unknown, ...codes: readonly number[]): boolean {
  return error instanceof KubeError && codes.includes(error.code)
}

/** A `catch` handler that turns the given status codes into `undefined`: `.catch(ignoreStatus(404))`. */
export function ignoreStatus(...codes: readonly number[]): (error: unknown) => undefined {
  return (error) => {
    if (!hasStatus(error, ...codes)) throw error
    return undefined
  }
}
