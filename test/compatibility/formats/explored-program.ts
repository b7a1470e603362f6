import type { ExploreOptions } from '../../../packages/mock-server/src/explore/explore.ts'

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'

/**
 * A program that fails on any unexpected response, and lists the responses in its error. Replaying a stored schedule
 * must produce the same error.
 */
export function fragileProgram(): ExploreOptions {
  const seen: string[] = []
  return {
    run: async ({ fetch }) => {
      if (seen.length > 0) return
      const create = {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: '{"metadata":{"name":"a"}}',
      }
      for (const [path, init] of [
        [CONFIG_MAPS, create],
        [`${CONFIG_MAPS}/a?resourceVersion=0`, {}],
      ] as const) {
        seen.push(
          await fetch(path, init).then(
            ({ status }) => String(status),
            () => 'disconnected',
          ),
        )
      }
    },
    eventually: () => {
      const responses = seen.splice(0).join()
      if (responses !== '201,200') throw new Error(`Responses: ${responses}.`)
    },
  }
}
