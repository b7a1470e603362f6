import { realTimeoutSignal } from '@freshread/core/apiserver'
import type { SettledController } from '../cluster/cluster.ts'

const DEFAULT_TIMEOUT_MS = 60_000

interface Options {
  readonly controllers: readonly SettledController[]
  readonly timeoutMs: number | undefined
  readonly skipDelays: boolean
}

/**
 * Waits until both the simulated cluster and the user's controllers are idle. Each side can create work for the other,
 * so this function waits for them in turn. It stops after a round in which none of the user's controllers reconciles.
 */
export async function settleWithControllers(
  settleCluster: () => Promise<void>,
  { controllers, timeoutMs = DEFAULT_TIMEOUT_MS, skipDelays }: Options,
): Promise<void> {
  const signal = realTimeoutSignal(timeoutMs)
  let hasReconciled: boolean
  const onFinished = (): void => void (hasReconciled = true)
  for (const controller of controllers) controller.on('finished', onFinished)
  try {
    do {
      hasReconciled = false
      await settleCluster()
      for (const controller of controllers) {
        await controller.whenIdle({ signal, skipDelays }).catch((error: unknown) => {
          if (!signal.aborted) throw error
          throw new Error(`Timed out after ${timeoutMs} ms waiting for ${describe(controller)}`)
        })
      }
    } while (hasReconciled)
  } finally {
    for (const controller of controllers) controller.off('finished', onFinished)
  }
}

function describe(controller: SettledController): string {
  const subject = `the controller ${controller.inspect().name}`
  if (!controller.isReady()) return `${subject} to start; call run(), and check that its resources can be listed`
  const [key] = controller.pendingKeys()
  return key
    ? `${subject} to reconcile ${key}`
    : `${subject}: its objects keep changing, or a cache is frozen or lagging`
}
