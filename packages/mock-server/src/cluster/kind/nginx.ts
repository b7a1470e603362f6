// Simulates the `nginx` image in its default configuration. With any other configuration, nginx is treated as an
// unknown command, because the pod's probes expect the custom site and would fail against the default site.
import { anySignal, pause } from '@freshread/core/apiserver'
import type { ImageDefinition } from '../kubelet/container-api.ts'
import { imageRemedy } from '../kubelet/guesses.ts'
import { asContainerFunction, type Process, type ProcessHost } from '../kubelet/runtime/process.ts'
import { whenAborted } from '../kubelet/runtime/signals.ts'
import { parseOptions, spawn, UnsupportedError } from '../kubelet/shell/command.ts'
import { dd } from './dd.ts'
import { logMessage } from './nginx-log.ts'
import { serveFile, WEB_ROOT, WELCOME_PAGE } from './nginx-site.ts'

const PORT = 80
/** The nginx version to report if the image's tag contains no version number, such as `latest` or `alpine`. */
const DEFAULT_VERSION = '1.29.1'
const DEFAULT_COMMAND = ['nginx', '-g', 'daemon off;']
const MAIN_CONFIG = '/etc/nginx/nginx.conf'
const SITES = '/etc/nginx/conf.d'
/** The real image's entry point renders the templates in this directory into site configurations. */
const TEMPLATES = '/etc/nginx/templates'
const CONFIG_FILES: Readonly<Record<string, string>> = {
  [MAIN_CONFIG]: `events {}\nhttp {\n  include ${SITES}/*.conf;\n}\n`,
  [`${SITES}/default.conf`]: `server {\n  listen ${PORT};\n  root ${WEB_ROOT};\n  index index.html index.htm;\n}\n`,
}
const BIND_ATTEMPTS = 5
const BIND_RETRY_MS = 500

/** For each container that runs nginx, the `AbortController` that stops the nginx server. */
const servers = new WeakMap<ProcessHost, AbortController>()

async function entryPoint(process: Process, command: readonly string[]): Promise<number> {
  if (command[0] === 'nginx')
    process.stdout.write('/docker-entrypoint.sh: Configuration complete; ready for start up\n')
  return spawn(process, command)
}

async function nginx(process: Process): Promise<number> {
  const { options } = parseOptions(process.command.slice(1), 'c:g:s:qtvV')
  if (options.has('v') || options.has('V')) {
    process.stderr.write(`nginx version: ${serverName(process)}\n`)
    return 0
  }
  requireDefaultConfig(process, options.get('c') ?? MAIN_CONFIG)
  if (options.has('t')) {
    if (!options.has('q')) process.stderr.write(`nginx: ${MAIN_CONFIG} syntax is ok, and its test is successful\n`)
    return 0
  }
  const signal = options.get('s')
  if (signal !== undefined) return signalServer(process, signal)
  return runServer(process, /\bdaemon\s+off\b/.test(options.get('g') ?? ''))
}

/**
 * Rethrows the error. For an `UnsupportedError`, it first changes the warning to suggest registering an HTTP server. By
 * default, the warning suggests a stub that exits with 0, and such a stub would stop every nginx pod.
 */
function suggestServer({ host }: Process, error: unknown): never {
  const remedy = imageRemedy(host.identity, '({ serve }) => serve(80, () => new Response())')
  if (error instanceof UnsupportedError) error.remedy = `${remedy}, which replaces the stand-in`
  throw error
}

/** Returns the value of the `Server` header, such as `nginx/1.29.1`. The version comes from the image's tag. */
function serverName({ host }: Process): string {
  const [, minor, patch = '.0'] = /:(\d+\.\d+)(\.\d+)?[^/]*$/.exec(host.identity.image) ?? []
  return `nginx/${minor ? minor + patch : DEFAULT_VERSION}`
}

/** @throws UnsupportedError if one of nginx's configuration files was added, changed or removed */
function requireDefaultConfig({ fs }: Process, mainConfig: string): void {
  const list = (directory: string, suffix: string): string[] =>
    (fs.stat(directory)?.type === 'directory' ? fs.readdir(directory) : [])
      .filter((name) => name.endsWith(suffix))
      .map((name) => `${directory}/${name}`)
  const paths = [mainConfig, ...list(SITES, '.conf'), ...list(TEMPLATES, '.template'), ...Object.keys(CONFIG_FILES)]
  const changed = paths.find((path) => fs.stat(path)?.type !== 'file' || fs.readText(path) !== CONFIG_FILES[path])
  if (changed !== undefined) throw new UnsupportedError(`a custom configuration (${changed})`)
}

function signalServer({ host }: Process, signal: string): number {
  if (!['quit', 'reload', 'reopen', 'stop'].includes(signal)) throw new Error(`invalid option: "-s ${signal}"`)
  const server = servers.get(host)
  if (!server) throw new Error('no server is running in this container')
  if (signal === 'quit' || signal === 'stop') server.abort()
  return 0
}

async function runServer(process: Process, isForeground: boolean): Promise<number> {
  const { host, signal } = process
  // The containers of a pod share their ports, so the port may already be in use. Like the real nginx, retry a few
  // times and then exit with 1.
  for (let attempt = 1; host.ports.get(PORT); attempt++) {
    logMessage(process, 'emerg', `bind() to 0.0.0.0:${PORT} failed (98: Address already in use)`)
    await pause(host.clock, BIND_RETRY_MS, signal)
    if (attempt === BIND_ATTEMPTS || signal.aborted) return 1
  }
  const name = serverName(process)
  const server = new AbortController()
  const stopped = anySignal([server.signal, isForeground ? signal : process.containerExited]).signal
  host.ports.open(PORT, { fetch: (request) => serveFile(process, name, request) }, stopped)
  servers.set(host, server)
  logMessage(process, 'notice', name)
  logMessage(process, 'notice', 'start worker processes')
  const exited = whenAborted(stopped).then(() => {
    servers.delete(host)
    logMessage(process, 'notice', 'gracefully shutting down')
    logMessage(process, 'notice', 'exit')
  })
  if (isForeground) await exited
  return 0
}

/** Serves `/usr/share/nginx/html` on port 80 and logs each request, unless the pod runs another command. */
export const NGINX: ImageDefinition = {
  run: asContainerFunction((process) =>
    entryPoint(process, process.command.length > 0 ? process.command : DEFAULT_COMMAND),
  ),
  commands: {
    nginx: asContainerFunction((process) => nginx(process).catch((error: unknown) => suggestServer(process, error))),
    'docker-entrypoint.sh': asContainerFunction((process) => entryPoint(process, process.command.slice(1))),
    dd: asContainerFunction(dd),
  },
  files: { ...CONFIG_FILES, [`${WEB_ROOT}/index.html`]: WELCOME_PAGE },
}
