/*
 * client-node 0.x has the HTTP status in `error.statusCode`, so a ported `error.statusCode === 404` is never true. A
 * KubeError cannot have that property: Express and Fastify would send the status to their own clients. A getter would
 * change the result of `'statusCode' in error`, so a proxy behind the class's prototype notices the read instead.
 */
import { type WarningSession, warnOfMistake } from '../../session/warnings.ts'
import { KubeError } from '../kube-error.ts'
import { isReadByLibrary } from './caller.ts'

const MESSAGE =
  'FreshRead: a KubeError has no "statusCode". Read error.code, or call isNotFound(error) or isConflict(error)'

const sessions = /* @__PURE__ */ new WeakMap<object, WarningSession>()

/** Makes `session` warn if the application reads `statusCode` of `error`. */
export function warnOnStatusCode(error: KubeError, session: WarningSession): void {
  sessions.set(error, session)
  if (Object.getPrototypeOf(KubeError.prototype) !== Error.prototype) return
  Reflect.setPrototypeOf(KubeError.prototype, new Proxy(Object.create(Error.prototype) as object, { get }))
}

function get(target: object, key: string | symbol, error: object): unknown {
  const session = key === 'statusCode' && sessions.get(error)
  if (session && !isReadByLibrary()) warnOfMistake(session, MESSAGE)
  return Reflect.get(target, key, error)
}
