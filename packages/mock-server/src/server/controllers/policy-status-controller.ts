import type { Clock, KubeObject } from '@freshread/core'
import { typeWarnings } from '../../apiserver/expressions/type-warnings.ts'
import { collectionPath, ComponentClient, type LoopbackClient } from '../loopback-client.ts'
import { fieldsAt, numberAt } from '../../apiserver/resources/fields.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import { serviceAccount } from '../../lib/auth/users.ts'

const MANAGER = 'validatingadmissionpolicy-status'
const CONTROLLER = serviceAccount('kube-system', 'validatingadmissionpolicy-status-controller')

/**
 * Type-checks the expressions of ValidatingAdmissionPolicies and writes the warnings to their status, as
 * kube-controller-manager does (`pkg/controller/validatingadmissionpolicystatus`).
 */
export class PolicyStatusController {
  readonly #loopback: LoopbackClient
  readonly #client: ComponentClient
  readonly #clock: Clock

  constructor(loopback: LoopbackClient, clock: Clock) {
    this.#loopback = loopback
    this.#client = new ComponentClient(loopback, MANAGER, CONTROLLER)
    this.#clock = clock
  }

  /**
   * Type-checks a policy after it is written. The policy is fetched again, because for some writes the object that is
   * passed in has only metadata.
   */
  async afterWrite(resource: Resource, { metadata: { name = '' } }: KubeObject, deleted: boolean): Promise<void> {
    if (deleted || resource.resource !== 'validatingadmissionpolicies') return
    const path = `${collectionPath(resource, '')}/${encodeURIComponent(name)}`
    const { status, object } = await this.#client.send('GET', path)
    if (status !== 200) return
    const policy = object as KubeObject
    const { generation = 0 } = policy.metadata
    if (generation <= (numberAt(fieldsAt(policy, 'status'), 'observedGeneration') ?? 0)) return
    const expressionWarnings = typeWarnings(policy, this.#loopback.registry.all(), `${this.#clock.now() % 1000}000000`)
    const typeChecking = expressionWarnings.length === 0 ? {} : { expressionWarnings }
    const applied = {
      apiVersion: policy.apiVersion,
      kind: policy.kind,
      metadata: { name },
      status: { observedGeneration: generation, typeChecking },
    }
    const query = `fieldManager=${MANAGER}&force=true`
    await this.#client.send('PATCH', `${path}/status?${query}`, applied, 'application/apply-patch+yaml')
  }
}
