// @vitest-environment jsdom
import './kube-server.test.ts'
