import type { RequestStep, Scenario } from '../../engine/scenario.ts'
import { conditions, rule, settled, validating, validations, variables } from '../policies.ts'
import { ns, patch, post } from '../../engine/steps.ts'

/*
 * Runs the example policies from this page against writes that they match:
 * https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/
 */

const deployments = rule({
  apiGroups: ['apps'],
  apiVersions: ['v1'],
  operations: ['CREATE', 'UPDATE'],
  resources: ['deployments'],
})

const inTest = { matchResources: { namespaceSelector: { matchLabels: { environment: 'test' } } } }

const deployment = (namespace: string, name: string, replicas: number, image = 'a', labels: object = {}): RequestStep =>
  post(`${namespace}-${name}`, `/apis/apps/v1/namespaces/${namespace}/deployments`, {
    metadata: { name, labels },
    spec: {
      replicas,
      selector: { matchLabels: { a: 'b' } },
      template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'a', image }] } },
    },
  })

const LIMITS = '/apis/rules.example.com/v1'

const replicaLimits: readonly (RequestStep | { readonly sleep: number })[] = [
  post('definition', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
    metadata: { name: 'replicalimits.rules.example.com' },
    spec: {
      group: 'rules.example.com',
      names: { plural: 'replicalimits', kind: 'ReplicaLimit' },
      scope: 'Namespaced',
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: 'object', properties: { maxReplicas: { type: 'integer' } } } },
        },
      ],
    },
  }),
  { sleep: 3000 },
  ...Object.entries({ test: 3, prod: 100 }).map(([name, maxReplicas]) =>
    post(`limit-${name}`, `${LIMITS}/namespaces/default/replicalimits`, {
      apiVersion: 'rules.example.com/v1',
      kind: 'ReplicaLimit',
      metadata: { name: `replica-limit-${name}.example.com` },
      maxReplicas,
    }),
  ),
]

const limited = { apiVersion: 'rules.example.com/v1', kind: 'ReplicaLimit' }

export default [
  {
    name: 'documented-replicas',
    about: 'getting started: no more than five replicas in a test environment',
    steps: [
      ns('d-a', { environment: 'test' }),
      ns('d-b'),
      ...validating('demo-policy.example.com', {
        spec: { failurePolicy: 'Fail', ...validations('object.spec.replicas <= 5') },
        rules: [deployments],
        binding: inTest,
      }),
      settled,
      deployment('d-a', 'few', 5),
      deployment('d-a', 'many', 6),
      deployment('d-b', 'many', 6),
      patch('scale-up', '/apis/apps/v1/namespaces/d-a/deployments/few', 'merge', { spec: { replicas: 7 } }),
    ],
  },
  {
    name: 'documented-parameters',
    about: 'limits of replicas by objects of their own, one for each environment',
    steps: [
      ...replicaLimits,
      ns('d-c', { environment: 'test' }),
      ns('d-d', { environment: 'prod' }),
      ...validating('replicalimit-policy.example.com', {
        spec: {
          failurePolicy: 'Fail',
          paramKind: limited,
          validations: [{ expression: 'object.spec.replicas <= params.maxReplicas', reason: 'Invalid' }],
        },
        rules: [deployments],
        binding: {
          paramRef: { name: 'replica-limit-test.example.com', namespace: 'default', parameterNotFoundAction: 'Deny' },
          ...inTest,
        },
      }),
      post('binding-prod', '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings', {
        metadata: { name: 'replicalimit-binding-nontest' },
        spec: {
          policyName: 'replicalimit-policy.example.com',
          validationActions: ['Deny'],
          paramRef: { name: 'replica-limit-prod.example.com', namespace: 'default', parameterNotFoundAction: 'Deny' },
          matchResources: {
            namespaceSelector: { matchExpressions: [{ key: 'environment', operator: 'NotIn', values: ['test'] }] },
          },
        },
      }),
      settled,
      deployment('d-c', 'few', 3),
      deployment('d-c', 'many', 4),
      deployment('d-d', 'many', 4),
      deployment('d-d', 'most', 101),
    ],
  },
  {
    name: 'documented-messages',
    about: 'messages that are made, and failure policies',
    steps: [
      ...replicaLimits,
      ns('d-e'),
      ...validating('deploy-replica-policy.example.com', {
        spec: {
          paramKind: limited,
          validations: [
            {
              expression: 'object.spec.replicas <= params.maxReplicas',
              messageExpression: "'object.spec.replicas must be no greater than ' + string(params.maxReplicas)",
              reason: 'Invalid',
            },
          ],
        },
        rules: [deployments],
        binding: {
          paramRef: { name: 'replica-limit-test.example.com', namespace: 'default', parameterNotFoundAction: 'Deny' },
        },
      }),
      ...validating('ignored', {
        spec: { failurePolicy: 'Ignore', ...validations('object.spec.nope > 100') },
        rules: [deployments],
      }),
      settled,
      deployment('d-e', 'few', 3),
      deployment('d-e', 'many', 4),
    ],
  },
  {
    name: 'documented-conditions',
    about: 'conditions on requests, and annotations for the audit log',
    steps: [
      ns('demo'),
      ns('d-f'),
      ...validating('demo-policy.example.com', {
        spec: {
          ...conditions({
            'exclude-leases':
              '!(request.resource.group == "coordination.k8s.io" && request.resource.resource == "leases")',
            'exclude-kubelet-requests': '!("system:nodes" in request.userInfo.groups)',
            rbac: 'request.resource.group != "rbac.authorization.k8s.io"',
          }),
          ...validations("!object.metadata.name.contains('demo') || object.metadata.namespace == 'demo'"),
        },
        rules: [rule({ operations: ['CREATE', 'UPDATE'] })],
      }),
      ...validating('annotated', {
        spec: {
          auditAnnotations: [
            {
              key: 'high-replica-count',
              valueExpression:
                "object.spec.replicas > 50 ? 'Deployment spec.replicas set to ' + string(object.spec.replicas) : null",
            },
          ],
        },
        rules: [deployments],
      }),
      settled,
      deployment('demo', 'demo', 1),
      deployment('d-f', 'demo', 1),
      deployment('d-f', 'large', 60),
      post('lease', '/apis/coordination.k8s.io/v1/namespaces/d-f/leases', { metadata: { name: 'demo' } }),
      post('role', '/apis/rbac.authorization.k8s.io/v1/clusterroles', { metadata: { name: 'demo' } }),
      post('account', '/api/v1/namespaces/d-f/serviceaccounts', { metadata: { name: 'demo' } }),
    ],
  },
  {
    name: 'documented-variables',
    about: 'variables that build on each other: images of the environment that a namespace is for',
    steps: [
      ns('d-g', { environment: 'staging' }),
      ns('d-h'),
      ...validating('image-matches-namespace-environment.policy.example.com', {
        spec: {
          failurePolicy: 'Fail',
          ...variables({
            environment:
              "'environment' in namespaceObject.metadata.labels ? namespaceObject.metadata.labels['environment'] : 'prod'",
            exempt: "'exempt' in object.metadata.labels && object.metadata.labels['exempt'] == 'true'",
            containers: 'object.spec.template.spec.containers',
            containersToCheck: "variables.containers.filter(c, c.image.contains('example.com/'))",
          }),
          validations: [
            {
              expression:
                "variables.exempt || variables.containersToCheck.all(c, c.image.startsWith(variables.environment + '.'))",
              messageExpression:
                "'only ' + variables.environment + ' images are allowed in namespace ' + namespaceObject.metadata.name",
            },
          ],
        },
        rules: [deployments],
      }),
      settled,
      deployment('d-g', 'staging', 1, 'staging.example.com/nginx', { a: 'b' }),
      deployment('d-g', 'prod', 1, 'prod.example.com/nginx', { a: 'b' }),
      deployment('d-g', 'exempt', 1, 'prod.example.com/nginx', { exempt: 'true' }),
      deployment('d-g', 'elsewhere', 1, 'nginx', { a: 'b' }),
      deployment('d-h', 'staging', 1, 'staging.example.com/nginx', { a: 'b' }),
      deployment('d-h', 'unlabelled', 1, 'staging.example.com/nginx'),
    ],
  },
] as readonly Scenario[]
