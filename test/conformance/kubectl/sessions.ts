import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { Session, SessionAnswer } from './session.ts'

export type NamedSession = Session & { readonly name: string }

const sessionsFolder = new URL('sessions/', import.meta.url)

/** Where the answers of a real server are, by the session's name. */
export const goldenFolder: string = fileURLToPath(new URL('golden/', import.meta.url))

/** All sessions, by name. */
export async function loadSessions(): Promise<NamedSession[]> {
  const files = readdirSync(sessionsFolder).filter((file) => file.endsWith('.ts'))
  return Promise.all(
    files.sort().map(async (file) => {
      const { default: session } = (await import(new URL(file, sessionsFolder).href)) as { default: Session }
      return { name: file.slice(0, -'.ts'.length), ...session }
    }),
  )
}

/** What a real server made kubectl say in a session. */
export function loadGolden(name: string, folder: string = goldenFolder): readonly SessionAnswer[] {
  const { steps } = JSON.parse(readFileSync(`${folder}/${name}.json`, 'utf8')) as { steps: SessionAnswer[] }
  return steps
}
