import { request, type RequestOptions } from 'node:https'
import { text } from 'node:stream/consumers'
import { onTestFinished } from 'vitest'
import { serve, type ServedKubeServer, type ServeOptions } from '../src/hosts/http.ts'

/** Serves until the test ends. */
export async function served(options: object): Promise<ServedKubeServer> {
  const port = await serve(options as ServeOptions)
  onTestFinished(() => port.close())
  return port
}

/** Sends one request on its own connection. */
export function overTls(
  { url, ca }: ServedKubeServer,
  path: string,
  { body, ...options }: RequestOptions & { readonly body?: string } = {},
): Promise<{ readonly status: number | undefined; readonly body: string }> {
  return new Promise((resolve, reject) => {
    request(url + path, { ca, agent: false, ...options }, (response) => {
      text(response).then((received) => resolve({ status: response.statusCode, body: received }), reject)
    })
      .on('error', reject)
      .end(body)
  })
}

/** Returns the user of a client certificate, or the status code of a rejection. */
export async function whoAmI(port: ServedKubeServer, credentials: RequestOptions): Promise<unknown> {
  const options = { ...credentials, method: 'POST', headers: { 'content-type': 'application/json' }, body: '{}' }
  const { status, body } = await overTls(port, '/apis/authentication.k8s.io/v1/selfsubjectreviews', options)
  return status === 201 ? (JSON.parse(body) as { status: { userInfo: unknown } }).status.userInfo : status
}
