// A plain HTTP proxy on loopback, which forwards requests to kube-apiserver's TLS port as the cluster admin.
//   node plain-http.ts PORT TLS-PORT
import { createServer } from 'node:http'
import { Agent, request } from 'node:https'
import { adminToken } from './users.ts'

const [port, tls] = process.argv.slice(2).map(Number)
// Skip verification, because kube-apiserver's certificate is self-signed.
const agent = new Agent({ keepAlive: true, rejectUnauthorized: false })

createServer((incoming, outgoing) => {
  const { method, url, headers } = incoming
  const host = `127.0.0.1:${tls}`
  const forwarded = request({
    host: '127.0.0.1',
    port: tls,
    method,
    path: url,
    headers: { authorization: `Bearer ${adminToken}`, ...headers, host },
    agent,
  })
  forwarded.on('response', (response) => {
    outgoing.writeHead(response.statusCode!, response.headers)
    // Flush the headers with an empty write. flushHeaders() would re-encode their non-ASCII bytes.
    outgoing.write(new Uint8Array(0))
    response.pipe(outgoing)
  })
  forwarded.on('error', (error) => {
    if (!outgoing.headersSent) outgoing.writeHead(502)
    outgoing.end(String(error))
  })
  outgoing.on('close', () => forwarded.destroy())
  incoming.pipe(forwarded)
}).listen(port, '127.0.0.1')
