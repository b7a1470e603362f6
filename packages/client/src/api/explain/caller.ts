/** In a trap of a proxy: whether a library, rather than the application, has read the property. Libraries probe objects. */
export function isReadByLibrary(): boolean {
  // The frames are this function, the trap and the reader.
  return /node_modules/.test(new Error().stack?.match(/.*:\d+:\d+/g)?.[2] ?? '')
}
