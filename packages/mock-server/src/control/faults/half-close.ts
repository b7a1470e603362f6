/*
 * An HTTP/1 client that has left looks like one that has only finished sending, until the server writes to it. A held
 * request may never get a response, so its host must be told to treat a half-closed connection as closed.
 */

/** Maps a request's signal to the function that makes its host drop the connection once it is half-closed. */
export const dropOnHalfClose: WeakMap<AbortSignal, () => void> = new WeakMap()

/** Maps a request's signal to a function that returns whether its connection is half-closed. */
export const isHalfClosed: WeakMap<AbortSignal, () => boolean> = new WeakMap()
