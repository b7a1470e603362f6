import { type Informer, internalsOf } from '../../cache/informer.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'

/**
 * Starts the informer, and calls `onChange` whenever its complete store has changed: with the changed object, or without
 * one after a load. The caller stops it.
 */
export function followStore<T extends KubeObject>(
  informer: Informer<T>,
  onChange: (changed?: T) => void,
  onError: (error: Error) => void,
): void {
  const listener = (changed?: T): void => {
    try {
      if (informer.synced) onChange(changed)
    } catch (error) {
      onError(error as Error)
    }
  }
  informer.on('synced', () => listener())
  for (const event of ['add', 'update', 'delete'] as const) informer.on(event, listener)
  // Only a closed client stops it before the wait has ended.
  informer.on('connection', (state) => state === 'stopped' && onError(informer.lastError as Error))
  internalsOf(informer).servesWait = true
  informer.start()
}
