/**
 * Whether a library has read a property, as libraries do to inspect objects. Call this directly from a Proxy's trap.
 */
export function isReadByLibrary(): boolean {
  const { stack } = new Error()
  // The third stack frame is the code that read the property. If it is missing, assume a library to avoid a false
  // warning.
  const reader = typeof stack === 'string' ? stack.match(/.*:\d+:\d+/g)?.[2] : undefined
  return reader === undefined || reader.includes('node_modules')
}
