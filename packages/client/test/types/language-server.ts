// Asks TypeScript's language server what an editor would show for a file that imports the packages.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'

interface Message {
  readonly id?: number | string
  readonly method?: string
  readonly params?: unknown
  readonly result?: unknown
  readonly error?: { readonly message: string }
}

/** In each source text, `¦` marks the cursor. */
export interface LanguageServer {
  completions(source: string): Promise<string[]>
  /** Returns Markdown. */
  hover(source: string): Promise<string>
  close(): Promise<void>
}

const TSC = join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin/tsc')
/** The document to edit in memory. It is an existing file, so that the package's tsconfig.json applies. */
const uri = pathToFileURL(import.meta.filename).href

export async function startLanguageServer(): Promise<LanguageServer> {
  const child = spawn(process.execPath, [TSC, '--lsp', '--stdio'], { stdio: ['pipe', 'pipe', 'ignore'] })
  const pending = new Map<Message['id'], (response: Message) => void>()
  let lastId = 0
  let unread = Buffer.alloc(0)

  function send(message: Message): void {
    const json = JSON.stringify({ jsonrpc: '2.0', ...message })
    child.stdin.write(`Content-Length: ${Buffer.byteLength(json)}\r\n\r\n${json}`)
  }

  async function request<R>(method: string, params: object): Promise<R> {
    const id = ++lastId
    send({ id, method, params })
    const { result, error } = await new Promise<Message>((resolve) => pending.set(id, resolve))
    if (error) throw new Error(`${method}: ${error.message}`)
    return result as R
  }

  function requestAt<R>(method: string, source: string): Promise<R> {
    const lines = source.slice(0, source.indexOf('¦')).split('\n')
    const position = { line: lines.length - 1, character: lines.at(-1)!.length }
    const contentChanges = [{ text: source.replace('¦', '') }]
    send({ method: 'textDocument/didChange', params: { textDocument: { uri, version: lastId }, contentChanges } })
    return request(method, { textDocument: { uri }, position })
  }

  child.stdout.on('data', (chunk: Buffer) => {
    unread = Buffer.concat([unread, chunk])
    for (;;) {
      const header = /^Content-Length: (\d+)\r\n\r\n/.exec(unread.toString('latin1', 0, 64))
      const end = header ? header[0].length + Number(header[1]) : Infinity
      if (!header || unread.length < end) return
      const message = JSON.parse(unread.toString('utf8', header[0].length, end)) as Message
      unread = unread.subarray(end)
      if (!message.method) pending.get(message.id)?.(message)
      else if (message.id !== undefined) send({ id: message.id, result: null })
    }
  })

  const capabilities = { textDocument: { hover: { contentFormat: ['markdown'] } } }
  await request('initialize', { processId: process.pid, rootUri: null, capabilities })
  send({ method: 'initialized', params: {} })
  send({
    method: 'textDocument/didOpen',
    params: { textDocument: { uri, languageId: 'typescript', version: 0, text: '' } },
  })

  return {
    async completions(source) {
      const list = await requestAt<{ items: { label: string }[] } | null>('textDocument/completion', source)
      // An optional property's label ends with a question mark.
      return list?.items.map(({ label }) => label.replace(/\?$/, '')) ?? []
    },
    async hover(source) {
      return (await requestAt<{ contents: { value: string } }>('textDocument/hover', source)).contents.value
    },
    async close() {
      child.stdin.end()
      await once(child, 'exit')
    },
  }
}
