/** The bodies of earlier responses, by step ID. */
export type Bodies = Readonly<Record<string, unknown>>

/** Expands the `${…}` expressions in every string of `template`. `RequestStep` documents the syntax. */
export function fill<T>(template: T, bodies: Bodies): T
export function fill(template: unknown, bodies: Bodies): unknown {
  if (typeof template === 'string') return fillText(template, bodies)
  if (Array.isArray(template)) return template.map((item) => fill<unknown>(item, bodies))
  if (template && typeof template === 'object')
    return Object.fromEntries(Object.entries(template).map(([key, value]) => [key, fill<unknown>(value, bodies)]))
  return template
}

function fillText(text: string, bodies: Bodies): unknown {
  // If the whole string is one expression, return its value without converting it to a string.
  const whole = /^\$\{([^}]+)\}$/.exec(text)
  if (whole) return evaluate(whole[1]!, bodies)
  return text.replace(/\$\{([^}]+)\}/g, (_, expression: string) => String(evaluate(expression, bodies)))
}

function evaluate(expression: string, bodies: Bodies): unknown {
  const repeat = /^repeat:(.):(\d+)$/.exec(expression)
  if (repeat) return repeat[1]!.repeat(Number(repeat[2]))
  const [reference, ...operations] = expression.split('|')
  const colon = reference!.indexOf(':')
  let value = at(bodies[reference!.slice(0, colon)], reference!.slice(colon + 1))
  if (value === undefined) throw new Error(`no value for \${${expression}}`)
  for (const operation of operations) {
    const [name, argument] = operation.split(':')
    if (name === 'add') value = String(BigInt(String(value)) + BigInt(argument!))
    else if (name === 'uri') value = encodeURIComponent(String(value))
    else throw new Error(`unknown operation ${name} in \${${expression}}`)
  }
  return value
}

/** Returns the value at a dotted path, such as `items.0.metadata.name`. */
function at(body: unknown, path: string): unknown {
  let value = body
  for (const key of path.split('.')) value = (value as Record<string, unknown> | null | undefined)?.[key]
  return value
}
