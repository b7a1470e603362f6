import { ownError } from '../../../lib/caller-stack.ts'
import type { RequestOptions } from '../../../session/index.ts'
import { checkRequestOptions, isRequestOption } from '../../../session/internal.ts'
import { callOptionRemedy } from '../../explain/options.ts'
import { type CallOptions, type KubeRequest, requestInfo } from '../kube-request.ts'

/** The options of a call that concern the session. Throws a TypeError for an unknown or invalid one. */
export function sessionOptions(options: CallOptions, request?: KubeRequest): RequestOptions {
  const { signal: _, timeoutMs, ...rest } = options
  for (const [name, value] of Object.entries(rest)) {
    if (value === undefined || isRequestOption(name)) continue
    throw ownError(
      new TypeError(
        `KubeClient: unknown option "${name}"; ${callOptionRemedy(name, value, request && requestInfo(request))}`,
      ),
    )
  }
  return checkRequestOptions({
    ...(typeof timeoutMs === 'number' && timeoutMs > 0 && { timeoutMs }),
    ...rest,
  })
}
