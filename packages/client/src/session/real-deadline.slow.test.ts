// The default deadline ignores fake timers, so these tests wait for it in real time.
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { promisify } from 'node:util'
import { create } from 'axios'
import { Agent, fetch as undiciFetch } from 'undici'
import { expect, it, onTestFinished } from 'vitest'
import { attachFreshRead } from '../axios.ts'
import { FreshReadSession, wrapFetch } from '../index.ts'

it('a hung GET and a hung write free their sockets and their object', { timeout: 300_000 }, async () => {
  const server = http.createServer((request, response) => {
    if (request.url!.endsWith('?hang')) return
    response.setHeader('content-type', 'application/json').end('{"metadata":{"resourceVersion":"7"}}')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/api/v1/namespaces/default/configmaps/a`
  const axios = create({ proxy: false, httpAgent: new http.Agent({ maxSockets: 2 }) })
  attachFreshRead(axios, new FreshReadSession())
  const dispatcher = new Agent({ connections: 2 })
  const fetch = wrapFetch(undiciFetch, new FreshReadSession())
  const senders = [
    (method: string, target: string) => axios.request({ method, url: target }),
    (method: string, target: string) => fetch(target, { method, dispatcher }),
  ]

  const hung = senders.flatMap((send) => [send('GET', `${url}?hang`), send('PUT', `${url}?hang`)])
  for (const result of await Promise.allSettled(hung))
    expect(result).toMatchObject({ reason: { message: expect.stringContaining('Timed out after 120000 ms') } })
  for (const send of senders) expect((await send('PUT', url)).status).toBe(200)
})

it("the deadline's timer keeps no process alive", async () => {
  const program = `
    import { FreshReadSession, wrapFetch } from '@freshread/client'
    wrapFetch(() => new Promise(() => {}), new FreshReadSession())('https://cluster.test/api/v1/pods').catch(console.log)
    process.on('exit', () => console.log('exited'))`
  const args = ['--conditions=@freshread/source', '--input-type=module', '--eval', program]
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname })
  expect(stdout).toBe('exited\n')
})
