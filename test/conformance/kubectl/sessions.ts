import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { Session, SessionAnswer } from './session.ts'

export type NamedSession = Session & { readonly name: string }

const sessionsFolder = new URL('sessions/', import.meta.url)

/** The folder of the output recorded with a real server. It has one file per session. */
export const goldenFolder: string = fileURLToPath(new URL('golden/', import.meta.url))

/** Loads all sessions, sorted by name. */
export async function loadSessions(): Promise<NamedSession[]> {
  const files = readdirSync(sessionsFolder).filter((file) => file.endsWith('.ts'))
  return Promise.all(
    files.sort().map(async (file) => {
      const { default: session } = (await import(new URL(file, sessionsFolder).href)) as { default: Session }
      return { name: file.slice(0, -'.ts'.length), ...session }
    }),
  )
}

/** Loads the output that kubectl printed for a session against a real server. */
export function loadGolden(name: string, folder: string = goldenFolder): readonly SessionAnswer[] {
  const { steps } = JSON.parse(readFileSync(`${folder}/${name}.json`, 'utf8')) as { steps: SessionAnswer[] }
  return steps
}
