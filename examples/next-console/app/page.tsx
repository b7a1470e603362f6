import { isKubeError } from '@freshread/client'
import { redirect } from 'next/navigation'
import { explain } from '../lib/deployments'
import { nameOf, service, userClient } from '../lib/kube'
import { deploy, signOut } from './actions'
import { Form } from './form'
import { Rows } from './rows'

const fields = { Name: { name: 'name', placeholder: 'web' }, Image: { name: 'image', defaultValue: 'nginx:1.29' } }

export default async function Home() {
  const user = (await userClient()) ?? redirect('/sign-in')
  const [name, rows] = await Promise.all([
    nameOf(user).catch((error) => (isKubeError(error) && error.code === 401 ? redirect('/sign-in') : undefined)),
    // Checks this user's permission, and waits until the shared view has this user's writes.
    service().deployments.list({ as: user }).catch(explain),
  ])
  return (
    <main>
      <form action={signOut} className="title">
        <h1>Deployments</h1>
        <span>Signed in as {name}</span>
        <button className="quiet">Sign out</button>
      </form>
      <Form action={deploy} button="Deploy" fields={fields} />
      {typeof rows === 'string' ? <p role="alert">{rows}</p> : <Rows key={name} initial={rows} />}
    </main>
  )
}
