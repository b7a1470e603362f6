/** The paths of the pod spec in a Pod, a PodTemplate, a workload and a CronJob. */
const POD_SPECS = ['spec', 'template.spec', 'spec.template.spec', 'spec.jobTemplate.spec.template.spec']

/**
 * The warning for a patch that sets containers without a patch type. The default merge patch replaces all containers,
 * whereas `kubectl patch` would merge them.
 */
export function containerPatchWarning(
  { apiVersion, name }: { readonly apiVersion: string; readonly name: string },
  patch: unknown,
): string | undefined {
  // Warn only for built-in kinds, because custom resources do not support strategic merge patches.
  if (!/^(v1$|apps\/|batch\/)/.test(apiVersion)) return undefined
  const body = typeof patch === 'string' ? parse(patch) : patch
  const hasPrecondition = Boolean(valueAt(body, 'metadata.resourceVersion'))
  const path = POD_SPECS.flatMap((spec) => [`${spec}.containers`, `${spec}.initContainers`]).find((each) => {
    const containers = valueAt(body, each)
    // Do not warn if the patch has a resourceVersion and its containers came from the server. Such a read-modify-write
    // erases nothing by accident.
    return Array.isArray(containers) && !(hasPrecondition && containers.every(wasRead))
  })
  return (
    path &&
    `FreshRead: a patch of ${name} replaces all of ${path}, which erases the containers and fields that it omits. Pass the type 'strategic' to merge them by name, or 'merge' to replace them`
  )
}

/** Whether a container seems to come from the server, which defaults these fields. People rarely write them all. */
function wasRead(container: unknown): boolean {
  return ['terminationMessagePath', 'terminationMessagePolicy', 'imagePullPolicy'].every((key) =>
    valueAt(container, key),
  )
}

function valueAt(body: unknown, path: string): unknown {
  return path.split('.').reduce((value: unknown, key) => Reflect.get(Object(value), key), body)
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    // The server reports invalid JSON.
    return undefined
  }
}
