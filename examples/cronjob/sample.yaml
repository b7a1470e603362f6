apiVersion: batch.example.com/v2
kind: CronJob
metadata: { name: hello, namespace: default }
spec:
  schedule: { minute: '*' }
  jobTemplate:
    spec:
      template:
        spec:
          containers: [{ name: hello, image: 'busybox:1', command: [echo, hello] }]
