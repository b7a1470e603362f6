import { isAlreadyExists, type ResourceClient } from '@freshread/client'
import type { Deployment } from '@freshread/client/types'
import type { JSX } from 'preact'
import { clientOf, findStored, resourceIn } from '../objects/client.ts'
import { listedResource } from '../objects/resources.ts'
import { usePage } from '../page.ts'
import { useReloaded } from '../ui/use-reloaded.ts'

const DEPLOYMENTS = listedResource('apps/v1', 'deployments', 'Deployment', true)
const WEB = { namespace: 'default', name: 'web' }
const IMAGES = ['web:1', 'web:2', 'web:crashing', 'web:missing']
const REPLICA_COUNTS = ['0', '1', '3', '10', '30']

/** Only the first visit creates `web`, because the user may have edited or deleted it since. */
let firstVisit: Promise<void> | undefined

/** Shows the image and the replicas of the Deployment `web`. Each control changes only its own field. */
export function WebControls(): JSX.Element | null {
  const { cluster, run } = usePage()
  const deployments = (): ResourceClient => resourceIn(clientOf(cluster), DEPLOYMENTS, WEB.namespace)
  const create = (): Promise<void> => run(() => createWeb(deployments()))
  const { value: stored } = useReloaded(async () => {
    await (firstVisit ??= create())
    return findStored(cluster, DEPLOYMENTS, WEB)
  }, [])
  if (stored === undefined) return null
  if (stored === null) {
    return (
      <button type="button" onClick={create}>
        Create the Deployment web
      </button>
    )
  }
  const { replicas, template } = (stored as Deployment).spec!
  const replace = (path: string, value: unknown): Promise<void> =>
    run(() => deployments().patch(WEB.name, [{ op: 'replace', path, value }], 'json'))
  return (
    <>
      <Choice
        label="Image"
        values={IMAGES}
        stored={template.spec!.containers[0]!.image!}
        onChoose={(image) => replace('/spec/template/spec/containers/0/image', image)}
      />
      <Choice
        label="Replicas"
        values={REPLICA_COUNTS}
        stored={String(replicas)}
        onChoose={(count) => replace('/spec/replicas', Number(count))}
      />
    </>
  )
}

interface ChoiceProps {
  readonly label: string
  readonly values: readonly string[]
  readonly stored: string
  readonly onChoose: (value: string) => void
}

function Choice({ label, values, stored, onChoose }: ChoiceProps): JSX.Element {
  return (
    <select aria-label={label} value={stored} onChange={(event) => onChoose(event.currentTarget.value)}>
      {[...new Set([...values, stored])].map((value) => (
        <option key={value} value={value}>
          {label.toLowerCase()}: {value}
        </option>
      ))}
    </select>
  )
}

async function createWeb(deployments: ResourceClient): Promise<void> {
  const labels = { app: WEB.name }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: IMAGES[0]! }] } }
  const web: Deployment = { metadata: WEB, spec: { replicas: 3, selector: { matchLabels: labels }, template } }
  try {
    await deployments.create(web)
  } catch (error) {
    if (!isAlreadyExists(error)) throw error
  }
}
