# The vitest fixture sets KUBECONFIG to this file. No DNS server resolves a .test name.
apiVersion: v1
kind: Config
current-context: test
contexts: [{ name: test, context: { cluster: test, user: test } }]
clusters: [{ name: test, cluster: { server: 'https://cluster.test' } }]
# Without credentials, kubectl would prompt for a user name.
users: [{ name: test, user: { token: freshread } }]
