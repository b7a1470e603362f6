import { request } from 'node:https'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Target } from './target.ts'

const SEATS = 5

/** Gives the user jane five seats, and rejects further requests instead of queuing them. */
export const SMALL_PRIORITY_LEVEL = `
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: { name: small }
spec:
  type: Limited
  limited: { nominalConcurrencyShares: 2, borrowingLimitPercent: 0, limitResponse: { type: Reject } }
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: { name: small }
spec:
  priorityLevelConfiguration: { name: small }
  matchingPrecedence: 500
  rules:
    - subjects: [{ kind: User, user: { name: jane } }]
      resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'] }]
`

/** Fills the priority level with dry runs, whose bodies end only when you call the returned function. */
export async function occupySeats({ url, ca, token }: Target): Promise<() => void> {
  const options = {
    method: 'POST',
    ca,
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
  }
  const uploads = Array.from({ length: SEATS }, () =>
    request(`${url}/api/v1/namespaces/default/configmaps?dryRun=All`, options, (response) => response.resume()),
  )
  for (const upload of uploads) upload.flushHeaders()
  await sleep(500)
  return () => {
    for (const upload of uploads) upload.end(JSON.stringify({ metadata: { name: 'seat' } }))
  }
}
