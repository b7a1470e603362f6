// Tests kube-apiserver flags that are off by default, but that kubeadm, envtest or OpenShift set.
import type { RequestStep, Scenario } from '../../engine/scenario.ts'
import { as, bind, cmBody, del, get, may, ns, patch, post, role } from '../../engine/steps.ts'

/** Self-signed, valid for 100 years; its key was discarded. */
const clientCA = `-----BEGIN CERTIFICATE-----
MIIBijCCAS+gAwIBAgIUK0ybPXBIpleYG9p1brfJLZx3caYwCgYIKoZIzj0EAwIw
GTEXMBUGA1UEAwwOdGVzdC1jbGllbnQtY2EwIBcNMjYxMjI1MDE1NDMxWhgPMjEy
NjEyMDEwMTU0MzFaMBkxFzAVBgNVBAMMDnRlc3QtY2xpZW50LWNhMFkwEwYHKoZI
zj0CAQYIKoZIzj0DAQcDQgAEHA24NVDxI7pXMNlMEQqN63SYuiCFAnI5G4LDwyBu
/zdNRYR7msXJ+Uf6MgTQdXXklk6p/wfqIRtdUNcbPDKYoKNTMFEwHQYDVR0OBBYE
FDZRaa3AB094+9p6IckycKcCcE37MB8GA1UdIwQYMBaAFDZRaa3AB094+9p6Icky
cKcCcE37MA8GA1UdEwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDSQAwRgIhAP5kvYTb
mIDgaCFQSsqrLyl9fXYyt25K9v3ONdaV0rvlAiEA3NavxhBIoUcbIytDMmMkOSXO
B7vn+UNi4n3lGkbMGKI=
-----END CERTIFICATE-----
`

const AUTHENTICATION = '/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication'
const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'

const podSpec = (securityContext: object, more: object = {}): object => ({
  containers: [{ name: 'c', image: 'a:1', securityContext }],
  ...more,
})
const privileged = podSpec({ privileged: true })
const pod = (name: string, spec: object, namespace = 'default'): RequestStep =>
  post(name, `/api/v1/namespaces/${namespace}/pods`, { metadata: { name }, spec })

const ownedBy = (kind: string, blockOwnerDeletion: boolean): object => ({
  ownerReferences: [{ apiVersion: 'v1', kind, name: 'owner', uid: 'owner', blockOwnerDeletion }],
})
const create = (name: string, metadata: object): RequestStep =>
  as('jane', post(name, CONFIG_MAPS, cmBody(name, {}, metadata)))
const change = (id: string, metadata: object): RequestStep =>
  as('jane', patch(id, `${CONFIG_MAPS}/owned`, 'merge', { metadata }))

export default [
  {
    name: 'allow-privileged',
    about: 'privileged and hostProcess containers with --allow-privileged',
    allowPrivileged: true,
    steps: [
      pod('privileged', privileged),
      pod('no-escalation', podSpec({ privileged: true, allowPrivilegeEscalation: false })),
      pod('host-process', podSpec({ windowsOptions: { hostProcess: true } }, { hostNetwork: true })),
      post('daemon-set', '/apis/apps/v1/namespaces/default/daemonsets', {
        metadata: { name: 'csi' },
        spec: {
          selector: { matchLabels: { app: 'csi' } },
          template: { metadata: { labels: { app: 'csi' } }, spec: privileged },
        },
      }),
      ns('baseline', { 'pod-security.kubernetes.io/enforce': 'baseline' }),
      pod('pod-security', privileged, 'baseline'),
    ],
  },
  {
    name: 'client-ca',
    about: 'the server publishes --client-ca-file and repairs the ConfigMap',
    clientCA,
    steps: [
      { sleep: 1000 },
      get('published', AUTHENTICATION),
      del('delete', AUTHENTICATION),
      { sleep: 1000 },
      get('recreated', AUTHENTICATION),
    ],
  },
  {
    name: 'owner-references-permission-enforcement',
    about: 'the permissions needed to set owner references',
    authorization: 'RBAC',
    admissionPlugins: { OwnerReferencesPermissionEnforcement: true },
    steps: [
      role('writer', [may('create patch', 'configmaps')]),
      ...bind('writer', 'writer', 'jane'),
      create('owned', ownedBy('Pod', false)),
      create('blocking', ownedBy('Pod', true)),
      create('unknown-kind', ownedBy('Nothing', true)),
      post('unknown-kind-as-admin', CONFIG_MAPS, cmBody('admin', {}, ownedBy('Nothing', true))),
      change('same-owners', { labels: { a: 'b' } }),
      change('remove-without-delete', { ownerReferences: null }),
      role('deleter', [may('delete', 'configmaps')]),
      ...bind('deleter', 'deleter', 'jane'),
      change('block-without-finalizers', ownedBy('Pod', true)),
      role('finalizer', [may('update', 'pods/finalizers nodes/finalizers')]),
      ...bind('finalizer', 'finalizer', 'jane', 'default'),
      change('block', ownedBy('Pod', true)),
      create('cluster-scoped-owner', ownedBy('Node', true)),
    ],
  },
] satisfies Scenario[] as readonly Scenario[]
