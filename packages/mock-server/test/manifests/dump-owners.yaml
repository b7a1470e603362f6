apiVersion: v1
kind: List
items:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      {
        name: web,
        namespace: default,
        uid: 11111111-1111-4111-8111-111111111111,
        resourceVersion: '90210',
        generation: 7,
        creationTimestamp: '2026-01-02T03:04:05Z',
      }
    spec:
      selector: { matchLabels: { app: web } }
      template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: c, image: nginx }] } }
    status: { replicas: 1, observedGeneration: 7 }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-1
      namespace: default
      uid: 22222222-2222-4222-8222-222222222222
      resourceVersion: '90211'
      creationTimestamp: '2026-01-02T03:04:06Z'
      deletionTimestamp: '2026-01-03T00:00:00Z'
      deletionGracePeriodSeconds: 30
      ownerReferences:
        [
          {
            apiVersion: apps/v1,
            kind: ReplicaSet,
            name: web,
            uid: 11111111-1111-4111-8111-111111111111,
            controller: true,
          },
        ]
    spec: { nodeName: n1, containers: [{ name: c, image: nginx }] }
    status: { phase: Running }
