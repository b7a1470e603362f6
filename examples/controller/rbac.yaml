apiVersion: v1
kind: ServiceAccount
metadata: { name: website-controller, namespace: ops }
---
# Websites, their Deployments and their Events can be in any namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: website-controller }
rules:
  - { apiGroups: [example.com], resources: [websites], verbs: [get, list, watch, patch] }
  - { apiGroups: [example.com], resources: [websites/status], verbs: [patch] }
  - { apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, patch] }
  - { apiGroups: [''], resources: [events], verbs: [create, patch] }
  # Only for clusters with the OwnerReferencesPermissionEnforcement admission plugin, such as OpenShift.
  - { apiGroups: [example.com], resources: [websites/finalizers], verbs: [update] }
  - { apiGroups: [apps], resources: [deployments], verbs: [delete] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: website-controller }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: website-controller }
subjects: [{ kind: ServiceAccount, name: website-controller, namespace: ops }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: website-listings, namespace: kube-public }
rules:
  - { apiGroups: [''], resources: [configmaps], verbs: [create, patch, delete] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: website-listings, namespace: kube-public }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: website-listings }
subjects: [{ kind: ServiceAccount, name: website-controller, namespace: ops }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: website-election, namespace: ops }
rules:
  # With the option `shards`, add patch.
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: website-election, namespace: ops }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: website-election }
subjects: [{ kind: ServiceAccount, name: website-controller, namespace: ops }]
