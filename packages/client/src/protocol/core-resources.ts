/** The resources that Kubernetes serves under `/api/v1/`. CRDs and aggregated APIs cannot add to them. */
const CORE_RESOURCES: ReadonlySet<string> = /* @__PURE__ */ new Set([
  'bindings',
  'componentstatuses',
  'configmaps',
  'endpoints',
  'events',
  'limitranges',
  'namespaces',
  'nodes',
  'persistentvolumeclaims',
  'persistentvolumes',
  'pods',
  'podtemplates',
  'replicationcontrollers',
  'resourcequotas',
  'secrets',
  'serviceaccounts',
  'services',
])

/** Whether a cluster could have this resource. Any resource in a named group is possible. */
export function isPossibleResource(group: string, version: string, resource: string): boolean {
  return group !== '' || (version === 'v1' && CORE_RESOURCES.has(resource))
}
