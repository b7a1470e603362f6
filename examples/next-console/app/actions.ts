'use server'

import { cookies } from 'next/headers'
import { redirect } from 'next/navigation'
import { deploymentsOf, explain, explainWrite } from '../lib/deployments'
import { COOKIE, nameOf, rememberWrites, service, userClient } from '../lib/kube'

export async function signIn(form: FormData): Promise<string> {
  const token = String(form.get('token')).trim()
  if (!/^[!-~]+$/.test(token)) return 'Enter a bearer token.'
  try {
    await nameOf(service().kube.with({ token }))
  } catch (error) {
    return explain(error)
  }
  const jar = await cookies()
  jar.set('token', token, COOKIE)
  redirect('/')
}

export async function signOut(): Promise<void> {
  const jar = await cookies()
  jar.delete('token').delete('writes')
  redirect('/sign-in')
}

export async function deploy(form: FormData): Promise<string> {
  const user = (await userClient()) ?? redirect('/sign-in')
  const [name, image] = [String(form.get('name')).trim(), String(form.get('image')).trim()]
  const labels = { app: name }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image }] } }
  try {
    await deploymentsOf(user).create({ metadata: { name }, spec: { selector: { matchLabels: labels }, template } })
  } catch (error) {
    return explainWrite(error)
  }
  await rememberWrites(user)
  redirect('/')
}
