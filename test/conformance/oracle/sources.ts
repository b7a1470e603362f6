import { execFile } from 'node:child_process'
import { promisify } from 'node:util'

/** Gives the generators access to a running real server and to upstream's Go code. */
export class Sources {
  readonly base: string
  readonly #answers = new Map<string, Promise<unknown>>()
  readonly #facts: string

  /**
   * @param base the URL of a real server with empty storage
   * @param facts the path of the `facts` binary
   */
  constructor(base: string, facts: string) {
    this.base = base
    this.#facts = facts
  }

  /** Returns the JSON response to a GET, and caches it. */
  get<T>(path: string, accept = 'application/json'): Promise<T> {
    const key = `${accept} ${path}`
    let answer = this.#answers.get(key)
    if (answer === undefined) {
      answer = this.fresh(path, accept)
      this.#answers.set(key, answer)
    }
    return answer as Promise<T>
  }

  /** Returns the JSON response to a GET, bypassing the cache. */
  async fresh<T>(path: string, accept = 'application/json'): Promise<T> {
    const response = await fetch(this.base + path, { headers: { accept } })
    if (!response.ok) throw new Error(`${path}: ${response.status} ${await response.text()}`)
    return (await response.json()) as T
  }

  /** Runs a subcommand of `facts`, and parses its output. `server/facts/main.go` lists the subcommands. */
  async facts<T>(what: string, { names = [], input }: { names?: readonly string[]; input?: unknown } = {}): Promise<T> {
    const asked = promisify(execFile)(this.#facts, [what, ...names], { maxBuffer: 64 << 20 })
    asked.child.stdin!.end(JSON.stringify(input ?? null))
    return JSON.parse((await asked).stdout) as T
  }
}
