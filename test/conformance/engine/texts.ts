/** A request, and its answer as text: the order of keys, escapes and numbers, which are lost once JSON is parsed. */
export interface TextCase {
  /** Method and path. */
  readonly send: string
  readonly body?: string
  /** Content-Type of the body; JSON without it. */
  readonly type?: string
  readonly accept?: string
  /** Status and body; what each server gives anew is a symbol. */
  readonly answer: string
}

/** Sends the requests one after the other and returns them with their answers. */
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
    let response = await ask(base + path, init)
    // The kind of a definition is served once the server has heard of it.
    for (let tries = 0; tries < 100 && isNotServed(response); tries++) {
      await new Promise((resolve) => setTimeout(resolve, 50))
      response = await ask(base + path, init)
    }
    answered.push({ ...request, answer: `${response.status} ${settled(await response.text())}` })
  }
  return answered
}

function isNotServed({ status, headers }: Response): boolean {
  return status === 404 && headers.get('content-type')?.startsWith('text/plain') === true
}

/** What two correct servers differ in. */
const OWN: readonly (readonly [RegExp, string])[] = [
  [/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, '$uid'],
  [/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g, '$time'],
  [/(resourceVersion\\*"?: ?\\*")\d+/g, '$1$$rv'],
  [/"\d+s"/g, '"$age"'],
]

function settled(text: string): string {
  return OWN.reduce((rest, [pattern, symbol]) => rest.replace(pattern, symbol), text)
}
