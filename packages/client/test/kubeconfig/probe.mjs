// Usage: RUNTIME probe.mjs OPTIONS_JSON
// Prints what the server received from the built client. It never calls exit(), so a leaked connection fails the run.
import assert from 'node:assert/strict'
import { setTimeout } from 'node:timers/promises'
import { connect } from '../../dist/node.mjs'

const { action, ...options } = JSON.parse(process.argv[2])

const actions = {
  async webSocket(kube) {
    const { messages } = await kube.upgrade({ method: 'GET', path: '/whoami' }, ['v5.channel.k8s.io'])
    for await (const message of messages) return JSON.parse(new TextDecoder().decode(message))
  },
  async streams(kube) {
    const controller = new AbortController()
    const quiet = (await kube.stream({ method: 'GET', path: '/quiet' }, { signal: controller.signal })).getReader()
    await quiet.read()
    // Wait longer than the idle timeout of an HTTP/1.1 connection.
    await setTimeout(5000)
    controller.abort()
    await assert.rejects(quiet.read(), { name: 'AbortError' })
    await assert.rejects(kube.request({ method: 'POST', path: '/truncated' }), /The connection to/)
    return { passed: true }
  },
  async writes(kube) {
    const sequences = new Set()
    const writer = async () => {
      for (let i = 0; i < 10; i++)
        sequences.add((await kube.request({ method: 'POST', path: '/write', body: {} })).sequence)
    }
    await Promise.all(Array.from({ length: 8 }, writer))
    return { written: sequences.size }
  },
  async watches(kube) {
    const controller = new AbortController()
    const open = () => kube.stream({ method: 'GET', path: '/quiet' }, { signal: controller.signal })
    const { length } = await Promise.all(Array.from({ length: 300 }, open))
    controller.abort()
    return { opened: length }
  },
  async blocked(kube) {
    await kube.request({ method: 'POST', path: '/close' })
    // Block the event loop while the server closes the connection.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000)
    await kube.request({ method: 'POST', path: '/whoami', body: {} })
    return { passed: true }
  },
  timeout: (kube) => kube.request({ method: 'GET', path: '/whoami' }, { timeoutMs: 500 }),
  async request(kube) {
    const configMaps = kube.resource('v1', 'configmaps', { namespace: kube.namespace })
    const { data } = await configMaps.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } })
    return JSON.parse(data.request)
  },
}

try {
  // Like kubectl, report a connection's first failure instead of waiting for the server.
  console.log(JSON.stringify(await actions[action](connect({ ...options, waitForServerMs: 0 }))))
} catch (error) {
  console.log(JSON.stringify({ error: error.message }))
}
