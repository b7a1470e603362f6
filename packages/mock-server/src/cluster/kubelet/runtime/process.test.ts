import { describe, expect, it } from 'vitest'
import { captureWarnings, plainPod, startCluster } from '../../../../test/cluster.ts'
import { createContainer } from '../../../../test/container.ts'

describe('the result of an image function', () => {
  it('counts as success if it is an object, even in strict mode, with one warning to return a number', async () => {
    const warnings = captureWarnings()
    const images = { app: () => ({ exitCode: 1 }) as never }
    const { kube, api, settled } = await startCluster({ images, mode: 'strict' })
    await kube.load(['a', 'b'].map((name) => plainPod(name, { restartPolicy: 'Never' })))
    await settled()
    expect((await api('pods').get('a')).status.phase).toBe('Succeeded')
    expect(warnings).toEqual([expect.stringMatching(/Pod default\/a.* returned an object.*"return 1"/)])
  })

  it.each([
    [{ code: 1 }, 1],
    [new Error('failed'), 1],
    ['1', 1],
    [false, 1],
    [NaN, 1],
    [0, 0],
    [undefined, 0],
    [null, 0],
  ])('%o counts as exit code 0, and causes %i warnings', async (result, count) => {
    const { exec, warnings } = createContainer({ commands: { check: async () => result as never } })
    expect(await exec('check').exitCode).toBe(0)
    expect(warnings).toHaveLength(count)
  })
})
