// Builds admission policies and webhook configurations for scenarios.
import type { RequestStep, SleepStep } from '../engine/scenario.ts'
import { RESPONDER } from '../engine/responder.ts'
import { post } from '../engine/steps.ts'

export const ADMISSION = '/apis/admissionregistration.k8s.io/v1'

/** Waits for a policy change to take effect. A real server reloads its policies every second. */
export const settled: SleepStep = { sleep: 2500 }

export const rule = (more: object = {}): object => ({
  apiGroups: ['*'],
  apiVersions: ['*'],
  operations: ['*'],
  resources: ['*'],
  ...more,
})

export const validations = (...expressions: readonly string[]): object => ({
  validations: expressions.map((expression) => ({ expression })),
})

export const variables = (entries: Readonly<Record<string, string>>): object => ({
  variables: Object.entries(entries).map(([name, expression]) => ({ name, expression })),
})

export const conditions = (entries: Readonly<Record<string, string>>): object => ({
  matchConditions: Object.entries(entries).map(([name, expression]) => ({ name, expression })),
})

interface Bound {
  readonly spec: object
  readonly rules?: readonly object[]
  readonly binding?: object
}

/** Creates a ValidatingAdmissionPolicy and its binding, whose default action is Deny. */
export const validating = (name: string, { spec, rules = [rule()], binding }: Bound): RequestStep[] => [
  post(name, `${ADMISSION}/validatingadmissionpolicies`, {
    metadata: { name },
    spec: { matchConstraints: { resourceRules: rules }, ...spec },
  }),
  post(`${name}-binding`, `${ADMISSION}/validatingadmissionpolicybindings`, {
    metadata: { name },
    spec: { policyName: name, validationActions: ['Deny'], ...binding },
  }),
]

const WRITES = { operations: ['CREATE', 'UPDATE'] }

/** Creates a MutatingAdmissionPolicy and its binding. */
export const mutating = (name: string, { spec, rules = [rule(WRITES)], binding }: Bound): RequestStep[] => [
  post(name, `${ADMISSION}/mutatingadmissionpolicies`, {
    metadata: { name },
    spec: { matchConstraints: { resourceRules: rules }, reinvocationPolicy: 'Never', ...spec },
  }),
  post(`${name}-binding`, `${ADMISSION}/mutatingadmissionpolicybindings`, {
    metadata: { name },
    spec: { policyName: name, ...binding },
  }),
]

export const applying = (expression: string): object => ({
  patchType: 'ApplyConfiguration',
  applyConfiguration: { expression },
})

export const patching = (expression: string): object => ({ patchType: 'JSONPatch', jsonPatch: { expression } })

/** Builds a webhook entry. `path` selects its response in `test/conformance/engine/responder.ts`. */
export const webhook = (name: string, path: string, more: object = {}): object => ({
  name: `${name}.example.com`,
  clientConfig: { url: `${RESPONDER}/${path}` },
  rules: [rule({ operations: ['CREATE', 'UPDATE'], resources: ['configmaps'] })],
  sideEffects: 'None',
  admissionReviewVersions: ['v1'],
  ...more,
})

export const webhooks = (kind: 'Validating' | 'Mutating', name: string, ...hooks: readonly object[]): RequestStep =>
  post(`${kind}-${name}`, `${ADMISSION}/${kind.toLowerCase()}webhookconfigurations`, {
    metadata: { name },
    webhooks: hooks,
  })

/** Restricts a webhook or policy to objects with the label `for: <name>`. */
export const only = (name: string): object => ({ objectSelector: { matchLabels: { for: name } } })
