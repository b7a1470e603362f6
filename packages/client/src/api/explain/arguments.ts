// Remedies for arguments in the order or shape of client-node's methods.
import { isRecord } from '../../lib/validate.ts'

const NAMESPACE = 'To select a namespace, call .in(namespace) on the resource'

export const PATCH_ARGUMENTS = "Call patch(name, patch, type, options), as in patch('web', operations, 'json')"

export const PATCH_FUNCTION =
  'expected a partial object or a list of operations, got a function. To change the current object in a function, use createOrUpdate(object, mutate), or retryOnConflict for a subresource'

export const RESOURCE_ARGUMENTS =
  "Call kube.resource(apiVersion, plural, { namespace }), as in kube.resource('example.com/v1', 'widgets', { namespace: 'default' })"

export const LOG_ARGUMENTS = "Pass the container as an option, as in podLogs(pods, 'web', { container: 'app' })"

export const EXEC_ARGUMENTS =
  "Pass the container as an option, as in execInPod(pods, 'web', ['ls'], { container: 'app' })"

export const MANIFEST_TEXT =
  'This call takes the text of a manifest, not its path or URL. Read it first, as in kube.apply(await readFile(path))'

export const MANIFEST_FILES =
  "To pass the contents of several files, check that none is empty, and join their texts with '\\n---\\n'"

export const MANIFEST_NAME =
  "generateName works only when creating an object. Set a name, or call a resource's create(object)"

export const MANIFEST_PROMISE = 'The input is a promise. Add "await" before the call that returned it'

export const MANIFEST_TYPE =
  "client-node omits apiVersion and kind from the items of a list. Add both, or call a resource's apply()"

export const REQUEST_ARGUMENTS = "Call request({ method, path }), as in request({ method: 'GET', path: '/version' })"

/** The remedy for a name or resource with a slash, such as `pod/web`, `pods/log` or `default/web`. */
export function slashRemedy(label: string, value: string): string | undefined {
  if (!value.includes('/')) return undefined
  if (label === 'name') return `Pass only the name, without a kind or namespace. ${NAMESPACE}`
  if (label !== 'resource') return undefined
  return 'Pass only the plural. For a subresource, use .status, .scale, podLogs() or kube.request()'
}

/** The remedy for passing an object where a name is expected. */
export function nameRemedy(name: unknown): string | undefined {
  if (!isRecord(name)) return undefined
  if ('metadata' in name) return "Pass the object's metadata.name instead of the object"
  return `Pass the name as a string instead of { name, namespace }, as in get(name), delete(name) or patch(name, patch). ${NAMESPACE}`
}

/** The remedy for passing a string, an array, a list or `{ body }` where the object to write is expected. */
export function objectRemedy(object: unknown): string | undefined {
  if (typeof object === 'string') {
    return `The first argument must be the object, not a string. To write by name, use patch(name, patch). For YAML, use kube.apply(text). ${NAMESPACE}`
  }
  if (Array.isArray(object)) return 'Pass one object instead of an array, or use kube.apply(objects)'
  if (Array.isArray(Object(object).items)) return 'Pass one object instead of a list, or use kube.apply(list)'
  if (!isRecord(object) || 'metadata' in object || !('body' in object)) return undefined
  return `Pass the object itself instead of { namespace, body }, as in create(body) or update(body). ${NAMESPACE}`
}

/** The remedy for passing client-node's `KubeConfig` where options are expected. */
export function kubeConfigRemedy(options: unknown): string | undefined {
  if (typeof Object(options).makeApiClient !== 'function') return undefined
  return "Use makeKubeClient(kubeConfig) from '@freshread/client/client-node'"
}

/** The remedy for passing a kubeconfig's connection settings, such as `token`, to `new KubeClient()`. */
export function clientOptionsRemedy(options: unknown): string | undefined {
  const isSetting = (name: string): boolean =>
    /^(server|token|ca|caData|caFile|cert|key|skipTLSVerify|kubeconfig|context|cluster|user)$/i.test(name)
  if (!Object.keys(options ?? {}).some(isSetting)) return undefined
  return "For a kubeconfig, or for { server, token, ca }, use connect() from '@freshread/client/node'"
}

export function informerOptionsRemedy(options: unknown): string | undefined {
  return 'namespace' in Object(options) ? NAMESPACE : undefined
}
