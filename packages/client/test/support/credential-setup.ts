import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import type { KubeClient } from '../../src/api/kube-client.ts'
import { connect } from '../../src/node/connect.ts'
import { FreshReadSession } from '../../src/session/fresh-read-session.ts'
import { type RecordingServer, reply, startRecordingServer } from './stubs/recording-server.ts'

/** Writes an executable file, which lasts until the test ends. Returns its path. */
export function temporaryFile(name: string, content: string | Buffer): string {
  const directory = mkdtempSync(join(tmpdir(), 'freshread-credentials-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const path = join(directory, name)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, content, { mode: 0o700 })
  return path
}

/** Writes a CommonJS program, and returns the path of a command that runs it on any system. */
export function nodeScript(body: string, name = 'login'): string {
  const script = temporaryFile(
    'plugin.cjs',
    `const fs = require('node:fs')\nconst args = process.argv.slice(2)\n${body}\n`,
  )
  return process.platform === 'win32'
    ? temporaryFile(`${name}.cmd`, `@"${process.execPath}" "${script}" %*\r\n`)
    : temporaryFile(name, `#!/bin/sh\nexec "${process.execPath}" "${script}" "$@"\n`)
}

/** A statement for {@link nodeScript} that prints the value of `expression` as the token of any kind of plugin. */
export function printToken(expression: string): string {
  return `{ const token = String(${expression}); console.log(JSON.stringify({ access_token: token, status: { token } })) }`
}

export function shellScript(body: string): string {
  return temporaryFile('login', `#!/bin/sh\n${body}\n`)
}

/** A recording server that lasts until the test ends. */
export async function temporaryServer(): Promise<RecordingServer> {
  const server = await startRecordingServer()
  onTestFinished(() => void server.close())
  return server
}

/** A client that does not retry, and adds its warnings to `warnings`. */
export function connectTo(kubeconfig: string, warnings: string[] = []): KubeClient {
  return connect({
    kubeconfig,
    session: new FreshReadSession({ maxWaitMs: 0, warn: (message) => warnings.push(message) }),
  })
}

export function read(kube: KubeClient): Promise<unknown> {
  return kube.resource('v1', 'nodes').get('a')
}

/** The bearer token of each request that the server has received. */
export function tokensOf({ requests }: RecordingServer): (string | undefined)[] {
  return requests.map(({ headers }) => headers.authorization?.replace('Bearer ', ''))
}

/** Queues an OIDC provider's discovery document, and then its responses to token requests. */
export function queueRefresh(provider: RecordingServer, ...replies: RecordingServer['replies']): void {
  provider.replies.push(reply(200, { token_endpoint: `${provider.url}/token` }), ...replies)
}
