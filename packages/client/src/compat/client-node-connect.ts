import * as clientNode from '@kubernetes/client-node'
import type { KubeClient } from '../api/kube-client.ts'
import { type ConnectOptions, connectWithProfile } from '../node/connect.ts'
import { clientNodeProfile } from './client-node-profile.ts'

/**
 * Connects with client-node's defaults: it ignores `HTTPS_PROXY` and `POD_NAMESPACE`, and uses the pod's service account
 * only if there is no kubeconfig. It also keeps client-node's User-Agent, whereas its replacement sends `freshread`,
 * which changes the default field manager.
 *
 * @deprecated Use `connect` from `@freshread/client/node`, which follows kubectl.
 * @throws Error if there is no configuration, or it cannot be loaded or lacks the context
 */
export function connect(options: ConnectOptions = {}): KubeClient {
  return connectWithProfile(options, clientNodeProfile(clientNode.KubeConfig?.prototype))
}
