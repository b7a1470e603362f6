import { fieldsOf } from '../../lib/thrown.ts'

/**
 * Returns the error of a broken connection if an HTTP/2 stream was reset while axios read its body. Node ends such a
 * stream without an error, so axios returns the bytes so far as a whole response.
 */
export function cutOffError(response: unknown): Error | undefined {
  const { rstCode } = fieldsOf(fieldsOf(response).request)
  if (!rstCode) return undefined
  return Object.assign(new Error('The connection broke before the response had ended'), { code: 'ECONNRESET' })
}
