import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { useLayoutEffect } from 'preact/hooks'
import { confirmUnload } from '../ui/confirm-unload.ts'
import { CodeEditor } from './code-editor.tsx'
import { LabState } from './lab-state.ts'
import { differs, isChanged } from './link.ts'
import { CLIENT_VARIABLES, SCENARIOS, type Client } from './scenarios.ts'
import { TranscriptView } from './transcript.tsx'
import { SIDES } from './transcripts.ts'
import { VARIABLES } from './variables.ts'
import './lab.css'

const lab = new LabState()
confirmUnload(() => lab.hasEditsOutsideUrl)

/** Runs the same code side by side, without and with a read-your-writes session. */
export function Lab(): JSX.Element {
  const { runner, shown } = lab
  useLayoutEffect(() => {
    const follow = (): void => lab.followUrl()
    follow()
    addEventListener('hashchange', follow)
    return () => {
      removeEventListener('hashchange', follow)
      runner.stop()
    }
  }, [])
  const { id, scenario, client, code, meanwhile, schedule, linkError, isFromLink } = shown.value
  const { about } = SCENARIOS[scenario]!
  const isRunning = runner.isRunning.value
  const problem = runner.problem.value ?? linkError
  const ran = runner.experiment.value
  const isOutdated = ran !== undefined && differs(ran, shown.value)
  const start = (): void => runner.start(shown.value)

  return (
    <div class="panel lab">
      <div class="filter">
        <label>
          Scenario
          <select value={scenario} onChange={(event) => lab.chooseScenario(event.currentTarget.value)}>
            {Object.entries(SCENARIOS).map(([name, { title }]) => (
              <option key={name} value={name}>
                {title}
              </option>
            ))}
          </select>
        </label>
        <label>
          Client
          <select value={client} onChange={({ currentTarget }) => lab.chooseClient(currentTarget.value as Client)}>
            {Object.keys(CLIENT_VARIABLES).map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </label>
        <label>
          Schedule
          <input
            value={schedule}
            placeholder="none"
            title="Faults by request number, such as 2 stale, 3 unavailable"
            onInput={(event) => lab.edit({ schedule: event.currentTarget.value })}
          />
        </label>
        <button type="button" class="primary" onClick={isRunning ? () => runner.stop() : start}>
          {isRunning ? 'Stop' : 'Run'}
        </button>
        <CopyLink key={lab.fragment} />
        {isChanged(shown.value) && (
          <button type="button" onClick={() => lab.reset()}>
            Discard edits
          </button>
        )}
        <p>{isFromLink ? 'This code came from a link. Read it before you run it.' : about}</p>
        {problem !== undefined && <p role="alert">{problem}</p>}
      </div>
      {/* Each draft and client gets new editors, so that Undo cannot bring back another one's text. */}
      <div key={`${id} ${client}`} class="lines">
        <CodeEditor
          label="Code"
          hint={`Variables: ${[CLIENT_VARIABLES[client], ...VARIABLES].join(', ')}. Each side has its own server.`}
          text={code}
          onChange={(text) => lab.edit({ code: text })}
          onSubmit={start}
        />
        <CodeEditor
          label="Timed controls"
          hint="One per line: seconds, then a control route, such as 2 thaw."
          text={meanwhile}
          onChange={(text) => lab.edit({ meanwhile: text })}
          onSubmit={start}
        />
      </div>
      {isOutdated && <p class="notice">These results are from before your last edit. Run again to update them.</p>}
      <div class="sides">
        {SIDES.map((side) => (
          <TranscriptView key={side} side={side} transcripts={runner.transcripts.value} isRunning={isRunning} />
        ))}
      </div>
    </div>
  )
}

function CopyLink(): JSX.Element {
  const message = useSignal('')
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(new URL(lab.fragment, location.href).href)
      message.value = 'The link includes the code and settings.'
    } catch {
      // A page has no clipboard if it comes from another machine without TLS.
      message.value = 'The browser refused. Copy the link from the address bar.'
    }
  }
  return (
    <>
      <button type="button" onClick={copy}>
        Copy link
      </button>
      <span role="status">{message.value}</span>
    </>
  )
}
