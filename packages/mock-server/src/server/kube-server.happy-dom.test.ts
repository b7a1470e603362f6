// @vitest-environment happy-dom
import './kube-server.test.ts'
