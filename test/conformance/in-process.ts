import { FakeClock } from '@freshread/core/testing'
import { createKubeServer, type AdmissionReview } from '@freshread/mock-server'
import { respond, RESPONDER } from './engine/responder.ts'
import type { Scenario, Target } from './engine/scenario.ts'
import { adminToken, users } from '../support/real-server/users.ts'
import { oracleVersion } from '../support/real-server/files.ts'

/** The fake clock's step while a response is pending. It is much shorter than any delay that the recordings measure. */
const STEP_MS = 20

/**
 * Creates a mock server with a fake clock for one scenario. The clock advances only while the scenario sleeps or waits
 * for a response, so a three-second timeout takes no real time.
 */
export async function inProcessTarget(
  {
    gates,
    admissionPlugins,
    authorization,
    auditPolicy,
    allowPrivileged = false,
    clientCA,
    serviceClusterIPRange,
    coldCaches = false,
    emulatedVersion: recordedWith = oracleVersion,
  }: Partial<Scenario>,
  emulatedVersion: string = recordedWith,
): Promise<Target & AsyncDisposable> {
  const clock = new FakeClock(Date.now())
  const server = createKubeServer({
    clock,
    allowPrivileged,
    coldCaches,
    emulatedVersion,
    ...(serviceClusterIPRange && { serviceClusterIPRange }),
    ...(clientCA && { clientCA }),
    webhooks: { [RESPONDER]: (review, path) => respond(review, path) as AdmissionReview },
    ...(gates && { featureGates: gates }),
    ...(admissionPlugins && { admissionPlugins }),
    ...(auditPolicy && { audit: auditPolicy }),
    ...(authorization && { authorize: 'rbac', tokens: users, controllers: [] }),
  })
  const stepped = <T>(promise: Promise<T>): Promise<T> => stepUntilSettled(clock, promise)

  return {
    base: 'http://kube.test',
    ...(authorization && { headers: { authorization: `Bearer ${adminToken}` } }),
    fetch: async (input, init) => {
      const response = await stepped(server.fetch(new Request(input as string, init)))
      const text = response.text.bind(response)
      return Object.defineProperty(response, 'text', { value: () => stepped(text()) })
    },
    control: async (name, args) => {
      const query = String(new URLSearchParams(args))
      const { status } = await stepped(server.fetch(`/_freshread/${name}?${query}`, { method: 'POST' }))
      if (status !== 200) throw new Error(`control ${name}: ${status}`)
    },
    audit: async () => server.audit.events(),
    clock: {
      now: () => clock.now(),
      sleep: (ms) => clock.step(ms),
      setTimeout: (callback, ms) => clock.setTimeout(callback, ms),
      clearTimeout: (handle) => clock.clearTimeout(handle),
    },
    [Symbol.asyncDispose]: () => server.close(),
  }
}

async function stepUntilSettled<T>(clock: FakeClock, promise: Promise<T>): Promise<T> {
  let settled = false
  const done = (): void => void (settled = true)
  promise.then(done, done)
  // Run the event loop before advancing the clock, so that an immediate response takes no fake time.
  for (let turn = 0; turn < 20 && !settled; turn++) await new Promise((resolve) => setImmediate(resolve))
  while (!settled) await clock.step(STEP_MS)
  return promise
}
