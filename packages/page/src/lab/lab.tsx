import { javascriptLanguage } from '@codemirror/lang-javascript'
import { EditorView } from '@codemirror/view'
import { useSignal, type Signal } from '@preact/signals'
import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { usePage } from '../page.ts'
import { createEditor, type Editor } from '../ui/editor.ts'
import { TranscriptView } from './transcript.tsx'
import { CLIENTS } from './clients.ts'
import { fromLink, isChanged, shownOf, toLink, type Shown } from './link.ts'
import { run, SIDES, VARIABLES, type Transcripts } from './run.ts'
import { SCENARIOS } from './scenarios.ts'
import './lab.css'

/** The interval between redraws while an experiment runs. */
const REDRAW_MS = 50

/** Runs the same code side by side, without and with a read-your-writes session. */
export function Lab(): JSX.Element {
  const page = usePage()
  const shown = useSignal(linked())
  const isFromLink = useSignal(isChanged(shown.value))
  useEffect(() => {
    const follow = (): void => {
      shown.value = linked()
      isFromLink.value = isChanged(shown.value)
    }
    addEventListener('hashchange', follow)
    return () => removeEventListener('hashchange', follow)
  }, [])
  const transcripts = useSignal<Transcripts | undefined>(undefined)
  const isRunning = useSignal(false)
  const { scenario, client, code, meanwhile, schedule, linkError } = shown.value
  const { about } = SCENARIOS[scenario]!

  const show = (next: Shown): void => {
    shown.value = { ...next, linkError: undefined }
    isFromLink.value = false
    history.replaceState(null, '', `#lab${toLink(next)}`)
  }
  const start = (): Promise<void> =>
    page.run(async () => {
      if (isRunning.value) return
      isRunning.value = true
      // Pause the sample requests, which would use up connections and advance the storage's revision.
      const hasSamples = page.samples.value !== undefined
      if (hasSamples) page.toggleSamples()
      const filled: Transcripts = { plain: { events: [] }, session: { events: [] } }
      const draw = (): void => void (transcripts.value = { ...filled })
      const timer = setInterval(draw, REDRAW_MS)
      try {
        await run(page.cluster, shown.value, filled)
      } finally {
        clearInterval(timer)
        draw()
        if (hasSamples) page.toggleSamples()
        isRunning.value = false
      }
    })

  return (
    <div class="panel lab">
      <div class="filter">
        <label>
          Scenario
          <select value={scenario} onChange={(event) => show(shownOf(event.currentTarget.value, client))}>
            {Object.entries(SCENARIOS).map(([name, { title }]) => (
              <option key={name} value={name}>
                {title}
              </option>
            ))}
          </select>
        </label>
        <label>
          Client
          <select
            value={client}
            onChange={({ currentTarget }) => show(shownOf(scenario, currentTarget.value as Shown['client']))}
          >
            {Object.keys(CLIENTS).map((name) => (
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
            onInput={(event) => show({ ...shown.value, schedule: event.currentTarget.value })}
          />
        </label>
        <button type="button" class="primary" disabled={isRunning.value} onClick={start}>
          {isRunning.value ? 'Running…' : 'Run'}
        </button>
        <CopyLink />
        {linkError !== undefined && <p role="alert">{linkError}</p>}
        <p>{isFromLink.value ? 'This code came from a link. Read it before you run it.' : about}</p>
      </div>
      <div class="lines">
        <CodeEditor
          label="Code"
          hint={`Variables: ${[CLIENTS[client].variable, ...VARIABLES].join(', ')}.`}
          text={code}
          onChange={(text) => show({ ...shown.value, code: text })}
          onSubmit={start}
        />
        <CodeEditor
          label="Timed controls"
          hint="One per line: seconds, then a control route, such as 2 thaw."
          text={meanwhile}
          onChange={(text) => show({ ...shown.value, meanwhile: text })}
          onSubmit={start}
        />
      </div>
      <div class="sides">
        {SIDES.map((side) => (
          <TranscriptView key={side} side={side} transcripts={transcripts.value} />
        ))}
      </div>
    </div>
  )
}

/** Reads the experiment from the URL fragment. */
const linked = (): Shown => fromLink(location.hash.replace(/^#lab/, ''))

/** A code editor whose content follows the `text` prop. */
function CodeEditor({
  label,
  hint,
  text,
  onChange,
  onSubmit,
}: {
  readonly label: string
  readonly hint: string
  readonly text: string
  readonly onChange: (text: string) => void
  readonly onSubmit: () => void
}): JSX.Element {
  const parent = useRef<HTMLDivElement>(null)
  const editor = useRef<Editor>(undefined)
  const latest = useRef({ text, onChange, onSubmit })
  latest.current = { text, onChange, onSubmit }
  useEffect(() => {
    const instance = createEditor(parent.current!, label, () => latest.current.onSubmit(), [
      // `javascript()` would also bundle completions, which this editor does not offer.
      javascriptLanguage,
      EditorView.updateListener.of(({ docChanged, state }) => {
        const changed = state.doc.toString()
        if (docChanged && changed !== latest.current.text) latest.current.onChange(changed)
      }),
    ])
    editor.current = instance
    return () => instance.destroy()
  }, [label])
  useEffect(() => {
    if (editor.current!.text() !== text) editor.current!.setText(text)
  }, [text])
  return (
    <div>
      <h2>{label}</h2>
      <div class="editor" ref={parent} />
      <p class="weak">{hint}</p>
    </div>
  )
}

function CopyLink(): JSX.Element {
  const message: Signal<string> = useSignal('')
  const copy = async (): Promise<void> => {
    await navigator.clipboard.writeText(location.href)
    message.value = 'The link includes the code and settings.'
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
