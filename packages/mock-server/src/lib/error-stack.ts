/**
 * Returns an error's message and stack trace. In Firefox and Safari, `stack` omits the message, so the message is
 * prepended.
 */
export function messageWithStack(thrown: unknown): string {
  const { stack } = Object(thrown) as Partial<Error>
  if (typeof stack !== 'string' || stack === '') return String(thrown)
  const startsWithFrame = /^[^:\n]*@/.test(stack)
  return startsWithFrame ? `${String(thrown)}\n${stack.trimEnd()}` : stack
}
