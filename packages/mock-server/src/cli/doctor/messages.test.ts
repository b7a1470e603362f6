import { KubeClient } from '@freshread/client'
import { expect, it } from 'vitest'
import { describeError } from './messages.ts'

const FORBIDDEN = 'pods is forbidden: User "bob" cannot list resource "pods" in API group "" in the namespace "a"'
const MISSING_ROLE = `${FORBIDDEN}: RBAC: clusterrole.rbac.authorization.k8s.io "viewer" not found`
const WEBHOOK = 'conversion webhook for example.com/v1, Kind=Widget failed'
const TIMEOUT = 'Timeout: request did not complete within the allotted timeout'

it.each([
  [MISSING_ROLE, MISSING_ROLE],
  [
    `${WEBHOOK}: Post "https://a": x509: certificate has expired or is not yet valid`,
    `${WEBHOOK}: x509: certificate has expired or is not yet valid`,
  ],
  ['Internal error occurred: unable to transform key "/registry/a"', 'unable to transform key'],
  [TIMEOUT, TIMEOUT],
  ['Bearer s3cret is unknown', 'the response has the status 500, and "kubectl get" shows its message'],
])('quotes the known parts of: %s', async (message, expected) => {
  const fetch = async () => Response.json({ kind: 'Status', code: 500, message }, { status: 500 })
  const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch })
  expect(await kube.version({ maxWaitMs: 0 }).catch(describeError)).toBe(expected)
})
