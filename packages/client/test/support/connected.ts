import { onTestFinished } from 'vitest'
import type { KubeClient } from '../../src/api/kube-client.ts'
import { type ConnectOptions, connect } from '../../src/node.ts'
import { kubeconfigFile } from './kubeconfig-file.ts'
import { type RecordingServer, instantSession, startRecordingServer } from './stubs/recording-server.ts'

export const TOKEN = 'hunter-token'

/** Starts a recording server, and connects to its path `/cluster` with a session whose waits end at once. */
export async function connected(
  options: ConnectOptions = {},
  user: object = { token: TOKEN },
): Promise<RecordingServer & { kube: KubeClient }> {
  const server = await startRecordingServer()
  const kubeconfig = kubeconfigFile({ server: `${server.url}/cluster/` }, user)
  const kube = connect({ kubeconfig, session: instantSession({ waitForServerMs: 0 }), ...options })
  onTestFinished(() => kube.close().finally(server.close))
  return { ...server, kube }
}
