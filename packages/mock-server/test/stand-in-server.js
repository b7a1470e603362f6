// The program that stand-in.ts starts. For each message, it starts a server and sends back its port, or closes one. A
// server appends what it receives to a file before it responds.
import { appendFileSync } from 'node:fs'
import http from 'node:http'
import http2 from 'node:http2'
import net from 'node:net'
import tls from 'node:tls'

function createServer(kind, certificate, record) {
  if (kind === 'requests') {
    return http.createServer((request, response) => {
      record(`${request.method} ${request.url}\n`)
      request.resume().once('end', () => response.end('stand-in'))
    })
  }
  if (kind === 'h2') {
    return http2.createSecureServer({ ...certificate, allowHTTP1: true }, ({ url, headers }, response) => {
      if (url !== '/probe') record(JSON.stringify(headers))
      response.end('real')
    })
  }
  const recordBytes = (socket) => {
    socket.on('error', () => undefined)
    socket.on('data', (chunk) => {
      record(chunk)
      for (const _ of chunk.toString().matchAll(/ HTTP\/1\.1\r\n/g)) {
        socket.write('HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nreal')
      }
    })
  }
  return kind === 'http' ? net.createServer(recordBytes) : tls.createServer(certificate, recordBytes)
}

const closers = new Map()

process.on('message', ({ kind, log, certificate }) => {
  if (kind === undefined) return closers.get(log)()
  const sockets = []
  const server = createServer(kind, certificate, (data) => {
    try {
      appendFileSync(log, data)
    } catch (error) {
      // The test has finished, and has removed the file's folder.
      if (error.code !== 'ENOENT') throw error
    }
  })
  server.on('connection', (socket) => sockets.push(socket))
  server.listen(0, '127.0.0.1', () => process.send({ log, port: server.address().port }))
  closers.set(log, () => {
    server.close()
    for (const socket of sockets) socket.destroy()
  })
})
process.once('disconnect', () => process.exit())
