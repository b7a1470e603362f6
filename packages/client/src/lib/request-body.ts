/** The body of a Request as a stream. Firefox has no `Request.body`, so the first read buffers the whole body there. */
export function requestBody(request: Request): ReadableStream<Uint8Array> | null {
  if (request.body !== undefined) return request.body
  const pull = async (controller: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
    controller.enqueue(new Uint8Array(await request.arrayBuffer()))
    controller.close()
  }
  return new ReadableStream({ pull }, { highWaterMark: 0 })
}
