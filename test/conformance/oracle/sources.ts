import { execFile } from 'node:child_process'
import { promisify } from 'node:util'

/** Where facts come from: a running server, and the code it was built from. */
export class Sources {
  readonly base: string
  readonly #answers = new Map<string, Promise<unknown>>()
  readonly #facts: string

  /**
   * @param base of a server with nothing stored
   * @param facts the program of that name
   */
  constructor(base: string, facts: string) {
    this.base = base
    this.#facts = facts
  }

  /** What the server answers to a GET, asked once. */
  get<T>(path: string, accept = 'application/json'): Promise<T> {
    const key = `${accept} ${path}`
    let answer = this.#answers.get(key)
    if (answer === undefined) {
      answer = this.fresh(path, accept)
      this.#answers.set(key, answer)
    }
    return answer as Promise<T>
  }

  /** What it answers now. */
  async fresh<T>(path: string, accept = 'application/json'): Promise<T> {
    const response = await fetch(this.base + path, { headers: { accept } })
    if (!response.ok) throw new Error(`${path}: ${response.status} ${await response.text()}`)
    return (await response.json()) as T
  }

  /** What the program `server/facts` prints: its first lines say what it knows. */
  async facts<T>(what: string, { names = [], input }: { names?: readonly string[]; input?: unknown } = {}): Promise<T> {
    const asked = promisify(execFile)(this.#facts, [what, ...names], { maxBuffer: 64 << 20 })
    asked.child.stdin!.end(JSON.stringify(input ?? null))
    return JSON.parse((await asked).stdout) as T
  }
}
