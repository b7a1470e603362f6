import type { KubeRequest } from '../../apiserver/wire/message.ts'

/** The dashboard's sample requests. No fault, latency or throttle matches them, because those are meant for a client. */
export const exemptRequests: WeakSet<KubeRequest> = new WeakSet()
