// Detects writes that a redirect turns into a GET. A KubeClient's transports follow only redirects that keep the
// method.
import type { TransportResponse } from '../../../adapters/http-transport.ts'
import { followedRedirectOf, hidesRedirects, lostWriteError } from '../../../adapters/redirected-write.ts'
import type { KubeList, KubeObject } from '../../../protocol/kube-types.ts'
import { isWrite } from '../../../protocol/redirect.ts'
import { isUnstoredSubresource } from '../../../protocol/request-path.ts'
import { type KubeRequest, requestInfo } from '../kube-request.ts'

/** Throws if the body shows that a redirect turned a write into a GET. Browsers follow redirects without asking. */
export function refuseResultOfGet(response: TransportResponse, request: KubeRequest, json: object | undefined): void {
  const { method } = request
  if (!isWrite(method)) return
  const { kind, metadata, items } = (json ?? {}) as Partial<KubeList<KubeObject> & KubeObject>
  const isListed = method === 'POST' && Array.isArray(items) && !metadata?.name
  const target = followedRedirectOf(response)
  // In a browser, axios does not report whether it was redirected.
  const isSuspect =
    target === undefined ? isListed && !('redirected' in response) && hidesRedirects() : isListed || !(kind ?? metadata)
  const resource = isSuspect && requestInfo(request)
  if (resource && !isUnstoredSubresource(resource)) throw lostWriteError(method, target)
}
