import { signIn } from '../actions'
import { Form } from '../form'

export default function SignIn() {
  return (
    <main>
      <h1>Sign in</h1>
      <Form action={signIn} button="Sign in" fields={{ 'Kubernetes token': { name: 'token', type: 'password' } }} />
    </main>
  )
}
