import { createKubeServer } from '@freshread/mock-server'
import { KubeClient, type KubeClientOptions } from '../../../src/api/kube-client.ts'
import { FreshReadSession } from '../../../src/session/fresh-read-session.ts'
import type { SessionOptions } from '../../../src/session/options.ts'
import { BASE } from './cluster.ts'
import { oracleVersion } from '../../../../../test/support/real-server/files.ts'

/** The server for a table-driven test. */
export interface TableServer {
  /** The method and path of each request so far. */
  readonly sent: string[]
  /** The connection options, for a test that creates its own KubeClient. */
  readonly connection: Pick<KubeClientOptions, 'baseURL' | 'fetch'>
  client(options?: SessionOptions): KubeClient
  close(): Promise<void>
}

/** Starts the mock server, or uses the real one at `KUBE_API`. Tests must therefore name their objects uniquely. */
export function startTableServer(): TableServer {
  const realURL = process.env['KUBE_API']
  const mock = realURL ? undefined : createKubeServer({ emulatedVersion: oracleVersion })
  const sent: string[] = []
  const send = (url: string, init: RequestInit): Promise<Response> => {
    sent.push(`${init.method} ${new URL(url).pathname}`)
    return mock ? mock.fetch(new Request(url, init)) : fetch(url, init)
  }
  const connection = { baseURL: realURL ?? BASE, fetch: send }
  return {
    sent,
    connection,
    client: (options) => new KubeClient({ ...connection, session: new FreshReadSession(options) }),
    close: async () => mock?.close(),
  }
}
