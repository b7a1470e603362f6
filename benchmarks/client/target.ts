import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { adminToken } from '../../test/conformance/engine/users.ts'
import { runFolder } from '../../test/conformance/oracle/files.ts'
import { type RealServer, defaultPort } from '../../test/conformance/oracle/real-server.ts'

/** The settings of a TLS connection, both separately and as a kubeconfig. */
export interface Target {
  readonly url: string
  readonly ca: string
  readonly token: string
  readonly kubeconfig: string
}

/** The server must be running on the default ports. */
export function targetOf({ secureBase: url }: RealServer): Target {
  const name = 'benchmark'
  const ca = readFileSync(join(runFolder(defaultPort), 'certs/apiserver.crt'), 'utf8')
  const kubeconfig = JSON.stringify({
    'current-context': name,
    clusters: [{ name, cluster: { server: url, 'certificate-authority-data': btoa(ca) } }],
    users: [{ name, user: { token: adminToken } }],
    contexts: [{ name, context: { cluster: name, user: name } }],
  })
  return { url, ca, token: adminToken, kubeconfig }
}
