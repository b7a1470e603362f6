/** Subresources that connect somewhere instead of giving an object, with the methods they take. */
export const CONNECT_METHODS: Readonly<Record<string, readonly string[]>> = {
  attach: ['GET', 'POST'],
  exec: ['GET', 'POST'],
  portforward: ['GET', 'POST'],
  proxy: ['GET', 'PUT', 'POST', 'DELETE', 'OPTIONS', 'HEAD', 'PATCH'],
}
