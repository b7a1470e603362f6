import { signal, type Signal } from '@preact/signals'

/** The token with which the page signs in. It is kept in memory only. */
export class AdminToken {
  /** Whether the user has canceled the prompt. The page then asks again only when the user wants to sign in. */
  readonly isSignedOut: Signal<boolean> = signal(false)
  #value = ''
  #wasAccepted = false

  /** The token, or an empty string. */
  get value(): string {
    return this.#value
  }

  /** Records that the server has accepted the token, or needs none. */
  confirm(): void {
    this.#wasAccepted = true
    this.isSignedOut.value = false
  }

  /** Asks for another token, because the server has rejected this one. */
  replace(): void {
    const problem = this.#wasAccepted
      ? 'The server no longer accepts your token, perhaps because it has restarted. '
      : 'That is not an admin token. '
    this.ask(this.#value === '' ? '' : problem)
  }

  /** @param problem precedes the question */
  ask(problem = ''): void {
    const token = prompt(
      `${problem}Enter an admin token, from the server's kubeconfig or with the group system:masters in its token file:`,
    )?.trim()
    // Headers throws on most other characters, which would fail every later request.
    if (token && !/^[ -~]*$/.test(token)) return this.ask('A token has only ASCII characters. ')
    this.#value = token ?? ''
    this.#wasAccepted = false
    this.isSignedOut.value = token === undefined
  }
}
