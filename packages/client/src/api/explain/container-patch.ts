/** The paths of the pod spec in a Pod, a PodTemplate, a workload and a CronJob. */
const POD_SPECS = ['spec', 'template.spec', 'spec.template.spec', 'spec.jobTemplate.spec.template.spec']

/** The warning for a patch without a type that replaces containers, which `kubectl patch` would merge by name. */
export function containerPatchWarning(
  { apiVersion, name }: { readonly apiVersion: string; readonly name: string },
  patch: unknown,
): string | undefined {
  // A custom resource has no strategic merge patch.
  if (!/^(v1$|apps\/|batch\/)/.test(apiVersion)) return undefined
  const body = typeof patch === 'string' ? parse(patch) : patch
  // With a resourceVersion, the caller has read the containers and is writing them back.
  if (valueAt(body, 'metadata.resourceVersion')) return undefined
  const path = POD_SPECS.flatMap((spec) => [`${spec}.containers`, `${spec}.initContainers`]).find((each) =>
    Array.isArray(valueAt(body, each)),
  )
  return (
    path &&
    `FreshRead: a patch of ${name} replaces all of ${path}, which erases the containers and fields that it omits. Pass the type 'strategic' to merge them by name, or 'merge' to replace them`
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
