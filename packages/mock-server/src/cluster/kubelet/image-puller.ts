import { monotonicNow } from '@freshread/core/apiserver'
import type { Container } from '../framework/objects.ts'
import { Backoff } from './backoff.ts'
import type { ContainerEvents, Waiting } from './container-types.ts'
import { isValidReference } from './images.ts'
import type { Sandbox } from './sandbox.ts'

/** Pulls the image of one container. A pull takes no time, and fails only for an invalid name or a `pullError`. */
export class ImagePuller {
  readonly #sandbox: Sandbox
  readonly #events: ContainerEvents
  readonly #backoff = new Backoff()
  #hasCheckedSecrets = false
  #failure: { readonly image: string; readonly retryAt: number; readonly message: string } | undefined

  constructor(sandbox: Sandbox, events: ContainerEvents) {
    this.#sandbox = sandbox
    this.#events = events
  }

  /**
   * Pulls the image if needed. Returns `undefined` on success, or else the waiting state to report for the container.
   */
  ensureImage({ image = '', imagePullPolicy }: Container): Waiting | undefined {
    const { images, pulledImages } = this.#sandbox
    if (!isValidReference(image)) {
      const message = `Failed to apply default image tag "${image}": couldn't parse image name "${image}": invalid reference format`
      return { reason: 'InvalidImageName', message }
    }
    this.#reportMissingSecrets()
    const { pullError } = images.find(image)
    if (pullError !== undefined) {
      if (imagePullPolicy !== 'Never') return this.#failPull(image, pullError)
      return {
        reason: 'ErrImageNeverPull',
        message: `Container image "${image}" is not present with pull policy of Never`,
      }
    }
    if (imagePullPolicy === 'Never' || (imagePullPolicy !== 'Always' && pulledImages.has(image))) {
      this.#events.normal(
        'Pulled',
        `Container image "${image}" already present on machine and can be accessed by the pod`,
      )
    } else {
      pulledImages.add(image)
      this.#events.normal('Pulling', `Pulling image "${image}"`)
      this.#events.normal(
        'Pulled',
        `Successfully pulled image "${image}" in 0s (0s including waiting). Image size: 0 bytes.`,
      )
    }
    return undefined
  }

  /**
   * Records the Events for a waiting state that `ensureImage` returned. Call it only when that state changes, to avoid
   * duplicate Events.
   */
  report({ image }: Container, { reason, message = '' }: Waiting): void {
    if (reason === 'ErrImagePull') {
      this.#events.normal('Pulling', `Pulling image "${image}"`)
      this.#events.warning('Failed', `Failed to pull image "${image}": ${message}`)
    }
    if (reason === 'ImagePullBackOff') this.#events.normal('BackOff', `Back-off pulling image "${image}"`)
    if (reason === 'InvalidImageName') this.#events.warning('InspectFailed', message)
    if (reason === 'ErrImageNeverPull') this.#events.warning(reason, message)
    this.#events.warning('Failed', `Error: ${reason}`)
  }

  /** A real kubelet also pulls without them, which succeeds for a public image. */
  #reportMissingSecrets(): void {
    const { pod, references, events } = this.#sandbox
    if (this.#hasCheckedSecrets) return
    this.#hasCheckedSecrets = true
    const missing = (pod.spec.imagePullSecrets ?? [])
      .map(({ name }) => name)
      .filter((name) => name && !references.get('secrets', { name, optional: true }))
    if (missing.length === 0) return
    const message = `Unable to retrieve some image pull secrets (${missing.join(', ')}); attempting to pull the image may not succeed.`
    events.warning(pod, 'FailedToRetrieveImagePullSecret', message)
  }

  #failPull(image: string, cause: string): Waiting {
    const { context, requestSync } = this.#sandbox
    const now = monotonicNow(context.clock)
    const failure = this.#failure
    if (failure?.image === image && now < failure.retryAt) {
      requestSync(failure.retryAt - now)
      return {
        reason: 'ImagePullBackOff',
        message: `Back-off pulling image "${image}": ErrImagePull: ${failure.message}`,
      }
    }
    const message = `failed to pull and unpack image "${image}": ${cause}`
    this.#backoff.recordAttempt(now)
    this.#failure = { image, message, retryAt: now + this.#backoff.delayAfter(now) }
    requestSync()
    return { reason: 'ErrImagePull', message }
  }
}
