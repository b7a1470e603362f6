import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { kubeconfigFor } from '../../packages/mock-server/src/hosts/kubeconfig.ts'
import { adminToken } from '../../test/support/real-server/users.ts'
import { runFolder } from '../../test/support/real-server/files.ts'
import { type RealServer, defaultPort } from '../../test/support/real-server/real-server.ts'

/** The settings of a TLS connection, both separately and as a kubeconfig. */
export interface Target {
  readonly url: string
  readonly ca: string
  readonly token: string
  readonly kubeconfig: string
}

/** The server must be running on the default ports. */
export function targetOf({ secureBase: url }: RealServer, token: string = adminToken): Target {
  const ca = readFileSync(join(runFolder(defaultPort), 'certs/apiserver.crt'), 'utf8')
  const access = { url, ca, token }
  return { ...access, kubeconfig: kubeconfigFor(access) }
}
