/** An error's message and stack. The `stack` of Firefox and Safari has only the frames. */
export function messageWithStack(thrown: unknown): string {
  const { stack } = Object(thrown) as Partial<Error>
  if (typeof stack !== 'string' || stack === '') return String(thrown)
  const startsWithFrame = /^[^:\n]*@/.test(stack)
  return startsWithFrame ? `${String(thrown)}\n${stack.trimEnd()}` : stack
}
