import { sharedState } from '../../../lib/shared-state.ts'
import type { KubeError } from '../../kube-error.ts'
import type { Identity } from './identity.ts'
import type { ServerLink } from '../server-link.ts'

/** The connection and identity with which a request was sent. */
export interface Sender {
  readonly link: ServerLink
  readonly identity: Identity | undefined
  readonly cluster: string | undefined
}

const senders = sharedState('errorSenders', () => new WeakMap<KubeError, Sender>())

/** Records the sender of the request that caused `error`, and returns the error. */
export function withSender(error: KubeError, sender: Sender): KubeError {
  senders.set(error, sender)
  return error
}

export function senderOf(error: KubeError): Sender | undefined {
  return senders.get(error)
}
