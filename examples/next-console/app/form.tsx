'use client'

import { type ReactNode, useActionState } from 'react'

/** A form whose action either redirects or returns a message. */
export function Form(props: { action: (form: FormData) => Promise<string>; button: string; children: ReactNode }) {
  const [message, submit, isPending] = useActionState((_: string, form: FormData) => props.action(form), '')
  return (
    <form action={submit} className="card">
      {props.children}
      <button disabled={isPending}>{props.button}</button>
      {message && <p role="alert">{message}</p>}
    </form>
  )
}
