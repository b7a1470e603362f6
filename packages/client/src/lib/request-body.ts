/** The body of a Request as a stream. Firefox has no `Request.body`, so the body is buffered there. */
export async function requestBody(request: Request): Promise<ReadableStream<Uint8Array> | null> {
  return request.body === undefined ? (await request.blob()).stream() : request.body
}
