/**
 * A request with its raw response. The raw text preserves key order, escapes and number formats, which parsing loses.
 */
export interface TextCase {
  /** Method and path. */
  readonly send: string
  readonly body?: string
  /** The Content-Type of the body. Default: JSON. */
  readonly type?: string
  readonly accept?: string
  /** The response's status code and body, with placeholders for generated values such as uids. */
  readonly answer: string
}

/** Sends the requests in order, and returns each one with its response. */
export async function answerTexts(
  cases: readonly TextCase[],
  base: string,
  ask: typeof fetch = fetch,
): Promise<TextCase[]> {
  const answered: TextCase[] = []
  for (const { answer: _, ...request } of cases) {
    const [method, path] = request.send.split(' ')
    const { body, type = 'application/json', accept = 'application/json' } = request
    const init = {
      method: method!,
      headers: { accept, 'user-agent': 'golden/1.0', ...(body !== undefined && { 'content-type': type }) },
      ...(body !== undefined && { body }),
    }
    const send = async (): Promise<string> => {
      const response = await ask(base + path, init)
      return `${response.status} ${maskVariableValues(await response.text())}`
    }
    let answer = await send()
    // Retry, because the server takes a moment to start serving a new CRD.
    for (let tries = 0; tries < 100 && NOT_SERVED.test(answer); tries++) {
      await new Promise((resolve) => setTimeout(resolve, 50))
      answer = await send()
    }
    answered.push({ ...request, answer })
  }
  return answered
}

const NOT_SERVED = /^429 |^404 .*404 page not found/

/** Placeholders for the values that vary between correct servers. */
const VARIABLE_VALUES: readonly (readonly [RegExp, string])[] = [
  [/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, '$uid'],
  [/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g, '$time'],
  [/(resourceVersion\\*"?: ?\\*")\d+/g, '$1$$rv'],
  [/"\d+s"/g, '"$age"'],
]

function maskVariableValues(text: string): string {
  return VARIABLE_VALUES.reduce((rest, [pattern, symbol]) => rest.replace(pattern, symbol), text)
}
