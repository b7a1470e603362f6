'use client'

import { type ComponentProps, useActionState } from 'react'

interface Props {
  /** Either redirects or returns a message. */
  action: (form: FormData) => Promise<string>
  button: string
  /** The attributes of each input, by its label. */
  fields: Record<string, ComponentProps<'input'> & { name: string }>
}

interface Failure {
  values: FormData
  message: string
}

export function Form({ action, button, fields }: Props) {
  // React resets a form after its action. The rejected values become the defaults, so that a retry sends them again.
  const [failure, submit, isPending] = useActionState<Failure | undefined, FormData>(
    async (_, values) => ({ values, message: await action(values) }),
    undefined,
  )
  return (
    <form action={submit} className="card">
      {Object.entries(fields).map(([label, input]) => (
        <label key={label}>
          {label}
          <input required {...input} defaultValue={failure?.values.get(input.name)?.toString() ?? input.defaultValue} />
        </label>
      ))}
      <button disabled={isPending}>{button}</button>
      {failure && <p role="alert">{failure.message}</p>}
    </form>
  )
}
