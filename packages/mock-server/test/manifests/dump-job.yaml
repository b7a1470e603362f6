apiVersion: batch/v1
kind: Job
metadata: { name: pi, namespace: default, uid: &uid 33333333-3333-4333-8333-333333333333 }
spec:
  selector: { matchLabels: { batch.kubernetes.io/controller-uid: *uid } }
  template:
    metadata:
      labels:
        {
          batch.kubernetes.io/controller-uid: *uid,
          batch.kubernetes.io/job-name: pi,
          controller-uid: *uid,
          job-name: pi,
        }
    spec: { restartPolicy: Never, containers: [{ name: c, image: perl }] }
status: { active: 1 }
