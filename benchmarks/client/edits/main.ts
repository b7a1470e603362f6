// Counts the changes that each way of saving an edit loses, and the saves that it refuses needlessly, on a real
// kube-apiserver. It needs kubectl, and fails if `mergeEdit` loses a change. `--verbose` also prints each case's outcomes.
import { mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isDeepStrictEqual, parseArgs } from 'node:util'
import { KubeClient, type KubeObject, type ResourceClient } from '@freshread/client'
import { formatManifests, parseManifests } from '@freshread/client/yaml'
import { RealServer } from '../../../test/support/real-server/real-server.ts'
import { targetOf } from '../target.ts'
import { CASES, type Case } from './cases.ts'
import { METHODS } from './methods.ts'
import { PIPELINE_CRD } from './objects.ts'

type Outcome = 'saved' | 'refused' | 'LOST' | 'NEEDLESS'

const { values: flags } = parseArgs({ options: { verbose: { type: 'boolean' } } })
using folder = mkdtempDisposableSync(join(tmpdir(), 'freshread-edits-'))
const server = new RealServer()
const kube = new KubeClient({ baseURL: server.base })
const outcomes: Record<string, Record<string, Outcome>> = {}
try {
  await server.start()
  await kube.apply(PIPELINE_CRD, { fieldManager: 'benchmark' })
  for (const testCase of CASES) {
    const row: Record<string, Outcome> = (outcomes[testCase.title] = {})
    for (const method of Object.keys(METHODS)) row[method] = await run(testCase, method)
  }
} finally {
  await server.stop()
}

const count = (method: string, outcome: Outcome): number =>
  Object.values(outcomes).filter((row) => row[method] === outcome).length
if (flags.verbose) console.table(outcomes)
const conflicts = CASES.filter(({ isConflict }) => isConflict).length
console.log(`${CASES.length} cases: ${CASES.length - conflicts} compatible, and ${conflicts} true conflicts\n`)
console.log('| | Lost a change | Refused needlessly |\n|---|--:|--:|')
for (const method of Object.keys(METHODS))
  console.log(`| ${method} | ${count(method, 'LOST')} | ${count(method, 'NEEDLESS')} |`)
if (count('mergeEdit', 'LOST') > 0) throw new Error('mergeEdit has lost a change; run with --verbose to see the case')

async function run(testCase: Case, method: string): Promise<Outcome> {
  const { object, user, isConflict, isOrdered = false } = testCase
  const client = kube.resource<KubeObject>(object.apiVersion!, `${object.kind!.toLowerCase()}s`, {
    namespace: 'default',
  })
  const created = await client.create({ ...object, metadata: { ...object.metadata, generateName: 'edit-' } })
  const name = created.metadata!.name!

  let expected: KubeObject | undefined
  const edit = async (yaml: string): Promise<string> => {
    await writeOtherChange(client, name, testCase)
    // The right result is the one that the user would get by making the same change after the other writer.
    if (!isConflict) expected = await client.update(changed(await client.get(name), user), { dryRun: 'All' })
    return formatManifests([changed(parseManifests(yaml)[0]!, user)])
  }
  const kubectl = { home: folder.path, kubeconfig: targetOf(server).kubeconfig }
  const isSaved = await METHODS[method]!({ client, name, kubectl, edit })

  if (isConflict) return isSaved ? 'LOST' : 'refused'
  if (!isSaved) return 'NEEDLESS'
  return isDeepStrictEqual(contentOf(await client.get(name), isOrdered), contentOf(expected!, isOrdered))
    ? 'saved'
    : 'LOST'
}

async function writeOtherChange(client: ResourceClient<KubeObject>, name: string, { other, via }: Case): Promise<void> {
  const object = changed(await client.get(name), other)
  if (via !== 'recreate') return void (await (via === 'status' ? client.status : client).update(object))
  await client.patch(name, { metadata: { finalizers: null } })
  await client.delete(name)
  await client.create({ ...object, metadata: { name } })
}

function changed(object: KubeObject, change: Case['user']): KubeObject {
  change(object)
  return object
}

/** Returns what the writers control, with the digits of large integers. */
function contentOf(object: KubeObject, isOrdered: boolean): unknown {
  const { labels, annotations, finalizers } = object.metadata!
  const content = { ...object, metadata: { labels, annotations, finalizers: finalizers?.toSorted() } }
  const byName = (_: string, value: unknown): unknown =>
    !isOrdered && Array.isArray(value) && value.every((item: { name?: string }) => item.name)
      ? Object.fromEntries(value.map((item: { name: string }) => [item.name, item]))
      : value
  return {
    value: JSON.parse(JSON.stringify(content), byName),
    digits: formatManifests([content]).match(/\b\d{16,}\b/g),
  }
}
