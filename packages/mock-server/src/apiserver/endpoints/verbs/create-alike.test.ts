import { setOwn } from '@freshread/core/apiserver'
import { FakeClock } from '@freshread/core/testing'
import { afterAll, expect, it } from 'vitest'
import { ask, type Answer } from '../../../../test/requests.ts'
import { createKubeServer } from '../../../index.ts'

/*
 * Most new objects are like the latest ones: of these the server remembers that they were right, and which fields they had.
 */

const server = createKubeServer({ clock: new FakeClock() })
afterAll(() => server.close())

const labels = { name: 'a', value: 'b' }
const container = {
  name: 'main',
  image: 'i',
  env: [{ name: 'A', value: '1' }, { name: 'B' }],
  ports: [{ containerPort: 80 }, { containerPort: 443, name: 'tls' }],
}
const pod = {
  metadata: { name: 'p', labels },
  spec: {
    containers: [container, { name: 'other', image: 'i', args: ['a'] }],
    nodeSelector: labels,
    volumes: [{ name: 'v', emptyDir: {} }],
  },
}

async function create(body: object): Promise<Answer> {
  const answer = await ask(server, 'POST', '/api/v1/namespaces/default/pods?dryRun=All', body)
  delete answer.metadata.uid
  return answer
}

/** Every field and item in a value: what has it, and its name there. */
function placesIn(value: object): [holder: Record<string, unknown>, name: string][] {
  return Object.entries(value).flatMap(([name, part]) => [
    [value as Record<string, unknown>, name],
    ...(typeof part === 'object' ? placesIn(part as object) : []),
  ])
}

let strangers = 0

/** Creates so many pods unlike all others that nothing is remembered of those before them. */
async function forgetOthers(): Promise<void> {
  for (let i = 0; i < 8; i++) {
    const name = `l${strangers++}`
    const { code } = await create({
      metadata: { name, labels: { [name]: '' } },
      spec: { containers: [{ name, image: 'i' }] },
    })
    expect(code).toBe(201)
  }
}

it('a pod that differs from the latest in one place is answered as if there had been none', async () => {
  for (const at of placesIn(pod).keys()) {
    for (const value of [undefined, 'A b!', []]) {
      const other = JSON.parse(JSON.stringify(pod)) as object
      const [holder, name] = placesIn(other)[at]!
      setOwn(holder, name, value)
      expect((await create(pod)).code).toBe(201)
      const answer = await create(other)
      await forgetOthers()
      expect(answer).toEqual(await create(other))
    }
  }
})
