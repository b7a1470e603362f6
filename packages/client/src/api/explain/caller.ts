/** In a trap of a proxy: whether a library, rather than the application, has read the property. Libraries probe objects. */
export function isReadByLibrary(): boolean {
  const { stack } = new Error()
  // The frames are this function, the trap and the reader. Without them, silence is safer than a false warning.
  const reader = typeof stack === 'string' ? stack.match(/.*:\d+:\d+/g)?.[2] : undefined
  return reader === undefined || reader.includes('node_modules')
}
