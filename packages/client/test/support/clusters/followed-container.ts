import { onTestFinished } from 'vitest'
import { type LogOptions, followPodLogs } from '../../../src/workloads/logs/pod-logs.ts'
import { settle } from './cluster.ts'
import { type LogNode, consume, startLogNode } from './log-node.ts'

export const INTERRUPTED = 'ERR_STREAM_INTERRUPTED'

/**
 * Starts a container that has logged `texts`. `follow` starts `followPodLogs`, and returns a function
 * that waits for the outcome: `'ends'`, or the error's code.
 */
export async function startContainer(
  texts: string[],
  skewMs = 0,
): Promise<{ node: LogNode; follow: (options?: LogOptions) => Promise<() => Promise<unknown>> }> {
  const node = await startLogNode({ skewMs })
  onTestFinished(() => node.server.close())
  node.start()
  node.write(texts)
  await node.report()
  const follow = async (options?: LogOptions) => {
    const { done } = consume(followPodLogs(node.pods, 'p', options))
    await node.clock.step(0)
    return () =>
      settle(node.clock, done).then(
        () => 'ends',
        (error) => error.code ?? error,
      )
  }
  return { node, follow }
}
