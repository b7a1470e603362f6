const SYSTEM_GROUPS = [
  'apiextensions.k8s.io',
  'apiregistration.k8s.io',
  'certificates.k8s.io',
  'coordination.k8s.io',
  'discovery.k8s.io',
  'events.k8s.io',
  'flowcontrol.apiserver.k8s.io',
  'node.k8s.io',
  'rbac.authorization.k8s.io',
  'scheduling.k8s.io',
  'storage.k8s.io',
]
const SYSTEM_RESOURCES = [
  'controllerrevisions.apps',
  'endpoints',
  'events',
  'ipaddresses.networking.k8s.io',
  'nodes',
  'serviceaccounts',
  'servicecidrs.networking.k8s.io',
]

/** Whether a resource, such as `leases.coordination.k8s.io`, mostly holds objects of the cluster itself. */
export function isSystemResource(resource: string): boolean {
  const [, ...group] = resource.split('.')
  return SYSTEM_RESOURCES.includes(resource) || SYSTEM_GROUPS.includes(group.join('.'))
}
