// The input of the bundler checks. It uses each dependency that is loaded on demand: yaml, cross-spawn, ws and socks.
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { KubeCache } from '@freshread/client'
import { connect } from '@freshread/client/node'

function connectWith(name, { cluster, user }) {
  const original = readFileSync(process.env.KUBECONFIG, 'utf8')
  const field = (key) => new RegExp(`"?${key}"?: *"?([^"\\s]+)`).exec(original)[1]
  const server = { server: field('server'), 'certificate-authority-data': field('certificate-authority-data') }
  const config = {
    'current-context': 'a',
    contexts: [{ name: 'a', context: { cluster: 'a', user: 'a', namespace: 'default' } }],
    clusters: [{ name: 'a', cluster: { ...server, ...cluster } }],
    users: [{ name: 'a', user: user?.(field('token')) ?? {} }],
  }
  writeFileSync(name, JSON.stringify(config))
  return connect({ kubeconfig: name, watchTransport: 'websocket' })
}

function execPlugin(token) {
  const apiVersion = 'client.authentication.k8s.io/v1'
  const output = JSON.stringify({ apiVersion, kind: 'ExecCredential', status: { token } })
  return { exec: { apiVersion, command: 'node', args: ['-p', JSON.stringify(output)], interactiveMode: 'Never' } }
}

async function main() {
  const kube = connectWith('exec.kubeconfig', { user: execPlugin })
  const cache = new KubeCache()
  const view = cache.of(await kube.kind('v1', 'ConfigMap'))
  await view.waitForSession({ timeoutMs: 30_000 })
  await kube.apply('{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }', { fieldManager: 'test' })
  await view.waitForSession({ timeoutMs: 30_000 })
  assert.equal(view.connection, 'live')
  assert.ok(await view.get('a'))
  await cache.close()

  // The request fails because the API server is not a SOCKS proxy. The error shows that the socks package has loaded.
  const proxied = connectWith('socks.kubeconfig', { cluster: { 'proxy-url': kube.server.replace('https', 'socks5') } })
  const error = await proxied.kind('v1', 'Pod', { maxWaitMs: 0 }).catch((thrown) => thrown)
  assert.match(`${error.message} ${error.cause?.message}`, /socks|socket/i)
}

void main()
