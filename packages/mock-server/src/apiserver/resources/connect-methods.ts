/** The HTTP methods of each connect subresource. These subresources open a connection instead of returning an object. */
export const CONNECT_METHODS: Readonly<Record<string, readonly string[]>> = {
  attach: ['GET', 'POST'],
  exec: ['GET', 'POST'],
  portforward: ['GET', 'POST'],
  proxy: ['GET', 'PUT', 'POST', 'DELETE', 'OPTIONS', 'HEAD', 'PATCH'],
}
