import { writeFileSync } from 'node:fs'
import { createServer } from 'node:https'
import { join } from 'node:path'
import { respond, RESPONDER, type Review } from '../engine/responder.ts'
import { makeCertificate } from '../../../packages/mock-server/src/hosts/node/certificate.ts'

/**
 * Serves the scenarios' webhooks until the result is disposed of. `authority` is the path of their CA certificate,
 * which kube-apiserver needs in `SSL_CERT_FILE`.
 */
export async function startResponder(folder: string): Promise<{ readonly authority: string } & AsyncDisposable> {
  const { hostname, port } = new URL(RESPONDER)
  const { cert, key } = await makeCertificate([hostname])
  const authority = join(folder, 'webhooks-ca.pem')
  writeFileSync(authority, cert)
  const server = createServer({ cert, key }, (request, response) => {
    let text = ''
    request.on('data', (part: Buffer) => (text += part.toString()))
    request.on('end', () => {
      const answer = respond(JSON.parse(text) as Review, request.url!.split('?')[0]!)
      response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(answer))
    })
  })
  await new Promise<void>((resolve) => server.listen(Number(port), hostname, resolve))
  return {
    authority,
    [Symbol.asyncDispose]: () =>
      new Promise((resolve) => {
        server.closeAllConnections()
        server.close(() => resolve())
      }),
  }
}
