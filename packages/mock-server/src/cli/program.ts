import { Command } from 'commander'
import packageJson from '../../package.json' with { type: 'json' }
import { addDeprecatedFlags } from './deprecated-flags.ts'
import type { ExploreFlags } from './explore-command.ts'
import { objectKey, oneEach, several, wholeNumber } from './flag-values.ts'
import type { RunFlags } from './run-command.ts'
import { addServerFlags } from './server-flags.ts'
import type { ServeFlags } from './serve-command.ts'

/** What the commands do. */
export interface Commands {
  serve(flags: ServeFlags): Promise<void>
  run(command: readonly string[], flags: RunFlags): Promise<void>
  explore(command: readonly string[], flags: ExploreFlags): Promise<void>
}

/** The command line. Its `parseAsync` rejects with a `CommanderError` for what it cannot read, after it has said so. */
export function createProgram(commands: Commands): Command {
  const { version, description } = packageJson
  const program = new Command('freshread').description(description).version(version).enablePositionalOptions()
  program.exitOverride().configureOutput({
    outputError: (text, write) => write(text.replace(/^error: /, 'freshread: ')),
  })
  const serve = program
    .command('serve')
    .description('Serve a Kubernetes API on a port')
    .option('--path-prefix <path>', 'Serve everything under this path, such as /api/kubernetes')
    .option('--kubeconfig <file>', 'Write a kubeconfig that leads to the server; it is taken away at the end')
    .option('--json', 'Tell in one line of JSON when the server is ready: url, port, pid, kubeconfig, ca')
    .option(
      '--tls',
      'Speak TLS, with a certificate made for this run; --kubeconfig has its authority. On by itself with --token-auth-file',
    )
    .action((flags: ServeFlags) => commands.serve(flags))
  const run = program
    .command('run')
    .description('Run a command with a server of its own, which Kubernetes clients find by themselves')
    .usage('[options] -- <command...>')
    .argument('<command...>', 'What to run, such as npm test; its exit code is the end')
    .passThroughOptions()
    .option('--no-tls', 'Speak plain HTTP; clients then find the server by KUBECONFIG only, not as in a pod')
    .option('--service-account <namespace/name>', 'Whom the command acts as; the admin by default', objectKey)
    .action((command: readonly string[], flags: RunFlags) => commands.run(command, flags))
  program
    .command('explore')
    .description('Run a command under every schedule that it can meet: caches that lag, crashes, conflicts, …')
    .usage('[options] -- <command...>')
    .argument('<command...>', 'What to run: once for each schedule, and again while it writes something')
    .passThroughOptions()
    .option('--load <file>', 'YAML or JSON objects that each run begins with; may be given several times', oneEach)
    .option('--always <command>', 'Fails when something holds that must never hold; called after each write')
    .option('--eventually <command>', 'Fails when something is not as it must be in the end')
    .option('--up-to <n>', 'Something can happen before the first n requests of a run', wholeNumber(1, 1000), 4)
    .option('--faults <names>', 'What can happen: stale,crash,… Default: everything', several)
    .option('--limit <n>', 'How many schedules are played at most', wholeNumber(1, 1_000_000), 100)
    .option('--seed <n>', 'Where chance begins', wholeNumber(1, 2_147_483_647), 1)
    .option('--only <schedule>', "Plays one schedule, as a failure has named it: '2 stale, 4 crash'")
    .option('--drawing <file>', 'Write what happened, when a check fails, as an SVG')
    .option('--timeout <seconds>', 'How long one run of the command may take', wholeNumber(1, 86_400), 60)
    .version(version)
    .action((command: readonly string[], flags: ExploreFlags) => commands.explore(command, flags))
  addServerFlags(serve, 8001).version(version)
  addServerFlags(run, 0).version(version)
  addDeprecatedFlags(program, serve)
  return program
}
