import type { Deployment } from '@freshread/client/types'

interface Props {
  items: readonly Deployment[]
  connection: string
  onDelete: (name: string, uid: string) => void
}

export function Table({ items, connection, onDelete }: Props) {
  return (
    <>
      <table>
        <thead>
          <tr>
            <th>Deployment</th>
            <th>Container image</th>
            <th>Pods</th>
            <th>Actions</th>
          </tr>
        </thead>
        <tbody>
          {items.map(({ metadata: { name = '', uid = '' } = {}, spec, status }) => (
            <tr key={uid}>
              <th scope="row">{name}</th>
              <td>{spec?.template.spec?.containers[0]?.image}</td>
              <td>
                <span className={status?.readyReplicas === spec?.replicas ? 'badge good' : 'badge'}>
                  {status?.readyReplicas ?? 0}/{spec?.replicas} ready
                </span>
              </td>
              <td>
                <button className="quiet" aria-label={`Delete ${name}`} onClick={() => onDelete(name, uid)}>
                  Delete
                </button>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <footer>
        {items.length || 'None'} in the namespace “team”
        <span role="status" className={connection === 'live' ? 'badge good' : 'badge'}>
          {connection}
        </span>
      </footer>
    </>
  )
}
