/**
 * Whether a property is being read by a library, rather than by the application. Call this directly from a Proxy's
 * trap, because it counts stack frames.
 */
export function isReadByLibrary(): boolean {
  const { stack } = new Error()
  // The third stack frame is the code that read the property. If it is missing, assume a library to avoid a false
  // warning.
  const reader = typeof stack === 'string' ? stack.match(/.*:\d+:\d+/g)?.[2] : undefined
  return reader === undefined || reader.includes('node_modules')
}
