import { execFile, type ExecFileException } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { normalise } from './normalise.ts'
import type { SessionAnswer, SessionStep } from './session.ts'
import type { NamedSession } from './sessions.ts'

/**
 * Runs a session against the URL `server`, and returns the output of each step that is not `quiet`. It uses the kubectl
 * in `$KUBECTL`, or else the one on PATH.
 */
export async function runSession(session: NamedSession, server: string): Promise<SessionAnswer[]> {
  const dir = mkdtempSync(join(tmpdir(), 'kubectl-session-'))
  try {
    const namespace = `k-${session.name}`
    writeKubeconfig(dir, server, namespace)
    const cwd = writeFiles(dir, session.files)
    const env = environment(dir, namespace, session.env)
    await bash(`kubectl create namespace ${namespace}`, { cwd, env, timeoutMs: 20_000 })
    const place = { server, dir, rules: session.normalise ?? [] }
    const answers: SessionAnswer[] = []
    for (const given of session.steps) {
      const step: SessionStep = typeof given === 'string' ? { run: given } : given
      const { stdout, stderr, code } = await bash(step.run, {
        cwd,
        env,
        stdin: step.stdin ?? '',
        timeoutMs: step.timeoutMs ?? 30_000,
      })
      if (step.quiet) {
        if (code !== 0) throw new Error(`${step.run}: ${code} ${stderr}`)
        continue
      }
      answers.push({
        run: step.run,
        code,
        stdout: normalise(stdout, {
          ...place,
          sort: step.sort ?? false,
          timed: step.run.includes('--no-headers'),
        }),
        stderr: normalise(stderr, { ...place, sort: step.sortStderr ?? false, timed: false }),
      })
    }
    return answers
  } finally {
    rmSync(dir, { recursive: true, force: true })
  }
}

function writeKubeconfig(dir: string, server: string, namespace: string): void {
  const name = 'test'
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': name,
    clusters: [{ name, cluster: { server } }],
    users: [{ name, user: {} }],
    contexts: [{ name, context: { cluster: name, user: name, namespace } }],
  }
  writeFileSync(join(dir, 'kubeconfig'), JSON.stringify(config))
}

function writeFiles(dir: string, files: Readonly<Record<string, string>> = {}): string {
  const work = join(dir, 'work')
  mkdirSync(work)
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(work, name)), { recursive: true })
    writeFileSync(join(work, name), text)
  }
  return work
}

function environment(dir: string, namespace: string, env: NodeJS.ProcessEnv = {}): NodeJS.ProcessEnv {
  return {
    PATH: process.env['PATH'],
    HOME: dir,
    KUBECONFIG: join(dir, 'kubeconfig'),
    KUBECACHEDIR: join(dir, 'cache'),
    KUBECTL: process.env['KUBECTL'] ?? 'kubectl',
    NS: namespace,
    // kubectl exits within moments, so collecting its garbage only costs time.
    GOGC: 'off',
    GOMEMLIMIT: '512MiB',
    // Use one thread, because sessions already run in parallel and Go's idle threads waste CPU.
    GOMAXPROCS: '1',
    LANG: 'C',
    TZ: 'UTC',
    TERM: 'dumb',
    ...env,
  }
}

interface BashOptions {
  readonly cwd: string
  readonly env: NodeJS.ProcessEnv
  readonly stdin?: string
  readonly timeoutMs: number
}

function bash(
  line: string,
  { cwd, env, stdin = '', timeoutMs }: BashOptions,
): Promise<Pick<SessionAnswer, 'code' | 'stdout' | 'stderr'>> {
  return new Promise((resolve) => {
    const child = execFile(
      'bash',
      ['-c', `kubectl() { command "$KUBECTL" "$@"; }\n${line}`],
      { cwd, env, timeout: timeoutMs, maxBuffer: 64 << 20 },
      (error, stdout, stderr) => {
        resolve({ stdout, stderr, code: error ? exitCode(error) : 0 })
      },
    )
    // Ignore write errors, because a command that does not read stdin may already have exited.
    child.stdin?.on('error', () => undefined)
    child.stdin?.end(stdin)
  })
}

function exitCode({ killed, code, signal }: ExecFileException): number | string {
  return killed ? 'killed' : (code ?? signal ?? 'failed')
}
