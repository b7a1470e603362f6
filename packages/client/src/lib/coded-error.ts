/** An error that programs and the retry policy recognize by its `code`. */
export function codedError(code: string, message: string, options?: ErrorOptions): Error {
  return Object.assign(new Error(message, options), { code })
}
