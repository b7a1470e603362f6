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
