apiVersion: apps/v1
kind: Deployment
metadata: { name: website-controller, namespace: ops }
spec:
  replicas: 2
  selector:
    matchLabels: { app.kubernetes.io/name: website-controller }
  template:
    metadata:
      labels: { app.kubernetes.io/name: website-controller }
    spec:
      serviceAccountName: website-controller
      # The pod meets the restricted Pod Security Standard.
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532 # remove on OpenShift, which assigns user IDs itself
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: operator
          image: registry.example.com/website-controller:1
          ports: [{ name: http, containerPort: 8080 }]
          # For more or larger objects, raise --max-old-space-size and both memory values by the same amount.
          env: [{ name: NODE_OPTIONS, value: --max-semi-space-size=4 --max-old-space-size=192 }]
          livenessProbe:
            httpGet: { path: /livez, port: http }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            timeoutSeconds: 5
          resources:
            requests: { cpu: 100m, memory: 160Mi }
            limits: { memory: 320Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
