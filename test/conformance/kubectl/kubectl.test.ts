import { readFileSync } from 'node:fs'
import { serve } from '@freshread/mock-server/http'
import { describe, expect, it } from 'vitest'
import { externalTool } from '../../support/external-tool.ts'
import { oracleVersion } from '../../support/real-server/files.ts'
import { compare } from './compare.ts'
import { runSession } from './run-session.ts'
import { loadGolden, loadSessions } from './sessions.ts'

const kubectl = externalTool('kubectl')
if (kubectl !== undefined) process.env['KUBECTL'] = kubectl

const sessions = await loadSessions()
/** The sessions whose output still differs from that with a real server. Do not add entries. */
const knownGaps = new Set(JSON.parse(readFileSync(new URL('known-gaps.json', import.meta.url), 'utf8')) as string[])

// Run sessions concurrently, because they spend most of their time starting kubectl.
describe
  .skipIf(kubectl === undefined)
  .concurrent('kubectl prints the same output as with a real kube-apiserver', () => {
    it.each(sessions)('$name: $topic', { timeout: 300_000 }, async (session) => {
      const served = await serve({ emulatedVersion: oracleVersion })
      try {
        const differences = compare(await runSession(session, served.url), loadGolden(session.name))
        if (knownGaps.has(session.name))
          expect(differences, 'equal now: take it out of known-gaps.json').not.toEqual([])
        else expect(differences).toEqual([])
      } finally {
        await served.close()
      }
    })
  })
