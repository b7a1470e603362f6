// An apply removes the fields that its manager has set before and now omits. A body of only metadata and a status is
// usually meant for `status.apply()`, and would erase the spec. It is correct for a kind without a spec, though.
import { rememberDoubt } from '../../failures/write-outcome.ts'
import { monotonicNow } from '../../lib/clock.ts'
import { abortable, withDeadline } from '../../lib/deadline.ts'
import { childKeys } from '../../lib/field-set.ts'
import { parseJson, stringifyJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { applyEntry } from './managed-fields.ts'
import { KubeError } from '../kube-error.ts'
import type { CallOptions, KubeRequest, KubeSender } from '../transport/kube-request.ts'
import { withDefaultTimeout } from '../transport/options/default-timeout.ts'
import { OPTIONAL_READ } from '../transport/request/optional-read.ts'
import { acceptAs } from './accept-as.ts'
import { unsent } from './misplaced-status.ts'

/** The last check of each object's path that has not ended, by session. */
const running = new WeakMap<object, Map<string, Promise<unknown>>>()

/** Sends such an apply, unless it would remove a field. Those of one object keep their order, as other writes do. */
export async function applyOnlyStatus<R>(
  client: KubeSender,
  request: KubeRequest,
  call: CallOptions,
  fieldManager: string,
): Promise<R> {
  const { path } = request
  // The caller may change its object during the read.
  const body = parseJson(stringifyJson(request.body).text)
  const { clock } = client.session.options
  const startedAt = monotonicNow(clock)
  const checks = running.getOrInsertComputed(client.session, () => new Map())
  const earlier = checks.get(path)
  const { timeoutMs, signal } = withDefaultTimeout(client, call)
  const check = Promise.all([
    refuseLoss(client, path, call, fieldManager),
    earlier &&
      withDeadline(
        clock,
        { timeoutMs, signal },
        (limited) => abortable(earlier, limited),
        () => `an earlier apply of ${path}`,
      ),
  ])
  const ended: Promise<unknown> = Promise.allSettled([check, earlier]).then(
    () => checks.get(path) === ended && checks.delete(path),
  )
  checks.set(path, ended)
  await check.catch((error: unknown) => {
    rememberDoubt(error, false)
    throw error
  })
  const left = timeoutMs ? { timeoutMs: Math.max(1, Math.ceil(startedAt + timeoutMs - monotonicNow(clock))) } : {}
  return client.request<R>({ ...request, body }, { ...call, ...left })
}

async function refuseLoss(client: KubeSender, path: string, call: CallOptions, fieldManager: string): Promise<void> {
  let stored: KubeObject
  try {
    const read = { method: 'GET', path, query: OPTIONAL_READ, accept: acceptAs('PartialObjectMetadata') }
    stored = await client.request<KubeObject>(read, { ...call, consistent: true })
  } catch (error) {
    // The object may be new, and a role or a gateway may allow `patch` without `get`.
    if (error instanceof KubeError && [403, 404, 405].includes(error.code)) return
    throw error
  }
  const lost = childKeys(applyEntry(stored, fieldManager)?.fieldsV1 ?? {}).find(
    (key) => !/^f:(metadata|status)$/.test(key),
  )
  if (!lost) return
  throw unsent(
    `apply: this body has only a status, so it would erase the "${lost.slice(2)}" of the manager "${fieldManager}". Pass the whole object, or use status.apply() if the kind has that subresource. To erase that field, remove the key "status" too`,
  )
}
