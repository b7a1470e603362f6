import { withInherited } from '../../../lib/validate.ts'
import { CALL_RULES } from '../../../session/internal.ts'

/** The options of the calls that have no table of rules, because they pass most of their options on. */
const NAMES = [
  'allVersions',
  'allowWatchBookmarks',
  'container',
  'continue',
  'dryRun',
  'fieldManager',
  'fieldSelector',
  'fieldValidation',
  'force',
  'gracePeriodSeconds',
  'ignoreNotFound',
  'includeObject',
  'keepProtected',
  'labelSelector',
  'limit',
  'limitBytes',
  'metadataOnly',
  'namespace',
  'onOpen',
  'preconditions',
  'previous',
  'propagationPolicy',
  'prune',
  'resourceVersion',
  'resourceVersionMatch',
  'sendInitialEvents',
  'shardSelector',
  'signal',
  'sinceSeconds',
  'sinceTime',
  'tailLines',
  'takeOver',
  'takeOverFrom',
  'timeoutSeconds',
  'timestamps',
  'tries',
  'wait',
  'waitForStart',
] as const

const KNOWN = /* @__PURE__ */ (() => ({ ...CALL_RULES, ...Object.fromEntries(NAMES.map((name) => [name, true])) }))()

/** Options whose type has a name that `NAMES` lacks do not compile. */
type Listed<T> = { readonly [Name in Exclude<keyof T, (typeof NAMES)[number] | keyof typeof CALL_RULES>]?: never }

/** Call this before a call's options are spread or split, which would lose an inherited `signal` or `dryRun`. */
export function ownOptions<T extends Listed<T>>(options: T): T {
  return withInherited(options, KNOWN)
}
