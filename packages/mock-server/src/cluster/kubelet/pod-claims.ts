import { ignoreStatus } from '../framework/errors.ts'
import { mayGuess } from './guesses.ts'
import type { Sandbox } from './sandbox.ts'

const API_VERSION = 'resource.k8s.io/v1'

/** The ResourceClaims of one pod. No device is allocated, but a real cluster never starts a pod whose claim is missing. */
export class PodClaims {
  /** Why strict mode refuses the pod. */
  error: string | undefined
  readonly #sandbox: Sandbox
  readonly #watched = new Set<string>()
  #isAccepted = false

  constructor(sandbox: Sandbox) {
    this.#sandbox = sandbox
  }

  /** Whether the pod may start. A claim that is deleted afterwards does not stop it. */
  async sync(): Promise<boolean> {
    if (this.#isAccepted) return true
    for (const { resourceClaimName, resourceClaimTemplateName } of this.#sandbox.pod.spec.resourceClaims ?? []) {
      const kind = resourceClaimName ? 'ResourceClaim' : 'ResourceClaimTemplate'
      const name = resourceClaimName ?? resourceClaimTemplateName
      if (!name || (await this.#exists(`${kind.toLowerCase()}s`, name))) continue
      const problem = `the ${kind} "${name}" does not exist`
      const remedy = 'Create it before the pod, because a real cluster keeps the pod pending without it'
      if (mayGuess(this.#sandbox, { problem, assumption: 'the pod runs without it', remedy })) continue
      this.error = problem
      return false
    }
    this.error = undefined
    return (this.#isAccepted = true)
  }

  async #exists(resource: string, name: string): Promise<boolean> {
    const { context, namespace, requestSync } = this.#sandbox
    // Few pods have claims, so the informer starts only for a pod that may have to wait.
    if (context.options.mode === 'strict' && !this.#watched.has(resource)) {
      this.#watched.add(resource)
      context.informers.get(API_VERSION, resource).once('add', () => {
        this.#watched.delete(resource)
        requestSync()
      })
    }
    const claims = context.client.resource(API_VERSION, resource, { namespace })
    return !!(await claims.get(name).catch(ignoreStatus(404)))
  }
}
