// Today's apply recognizes the ApplySets that each release has stored.
import { describe, expect, it, onTestFinished } from 'vitest'
import { KubeClient, type KubeObject } from '../../../packages/client/src/index.ts'
import { createKubeServer } from '../../../packages/mock-server/src/index.ts'
import { recordsOf, releasesWith } from './records.ts'
import { APPLY_SETS, type Member, membersOf } from './shop.ts'

const idOf = ({ kind, metadata }: KubeObject) => `${kind} ${metadata!.name}`

describe.each(releasesWith('apply-sets.jsonl'))('release %s', (release) => {
  const recorded = recordsOf<KubeObject>(release, 'apply-sets.jsonl')

  /** Applies the members over the recorded objects, and names those that are then gone. */
  async function prunedBy(applySet: string, members: Member[]) {
    const server = createKubeServer()
    onTestFinished(() => server.close())
    await server.load(recorded as never)
    const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: server.fetch })
    await kube.apply(members, { fieldManager: 'freshread', namespace: 'default', prune: { applySet } })
    const left = new Set((await server.dump()).map(idOf))
    return recorded.map(idOf).filter((id) => !left.has(id))
  }

  describe.each(APPLY_SETS)('the ApplySet %s', (applySet) => {
    it('keeps every member of unchanged manifests', async () => {
      expect(await prunedBy(applySet, membersOf(applySet))).toEqual([])
    })

    it('prunes the omitted members in every scope, and none of another set', async () => {
      const members = membersOf(applySet)
      const pruned = await prunedBy(applySet, members.slice(0, 1))
      expect(pruned.toSorted()).toEqual(members.slice(1).map(idOf).toSorted())
    })
  })
})
