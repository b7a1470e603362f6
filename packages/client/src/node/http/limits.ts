/**
 * The same limit as kube-apiserver's. Node's HTTP/2 default of 64 KiB is too small to impersonate a thousand groups.
 */
export const MAX_REQUEST_HEADER_BYTES: number = 2 ** 20

/**
 * The same limit as in Go's HTTP client. A response with many `Warning` headers can exceed Node's defaults, which are
 * 128 headers over HTTP/2 and 16 KiB over HTTP/1.1.
 */
export const MAX_RESPONSE_HEADER_BYTES: number = 10 * 2 ** 20

/** The most unread bytes that a response may buffer. This is the size of Go's HTTP/2 stream window. */
export const READ_AHEAD_BYTES: number = 4 * 2 ** 20
