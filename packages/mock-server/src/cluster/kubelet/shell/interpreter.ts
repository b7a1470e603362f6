// The shell's interpreter. The just-bash library is not used, because version 3.6 returns a script's output only at the
// end, whereas `logs -f` and interactive exec need output while the script runs.
import type * as ast from 'unbash'
import { Pipe } from '../runtime/pipe.ts'
import { EXIT_BROKEN_PIPE, EXIT_TERMINATED } from '../runtime/signals.ts'
import { BUILTINS, catchReturn } from './builtins.ts'
import { UnsupportedError, spawn, unknownSyntax } from './command.ts'
import { binaryTest, isIntegerComparison, unaryTest } from './commands/conditions.ts'
import {
  evaluateArithmetic,
  expandAssigned,
  expandFields,
  expandNumber,
  expandPattern,
  expandText,
} from './expansion.ts'
import { startJob } from './jobs.ts'
import { matchesGlob } from './patterns.ts'
import { applyRedirections, withRedirections } from './redirections.ts'
import { Jump, currentProcess, nested, runSubshell, type Shell } from './shell-state.ts'
import { setVariable } from './variables.ts'

type Node = ast.Statement['command'] | ast.CompoundList

/** Runs statements in order, and returns the last exit code. */
export async function executeList(shell: Shell, statements: readonly ast.Statement[]): Promise<number> {
  let exitCode = 0
  for (const { command, background } of statements) {
    shell.status = exitCode = background
      ? startJob(shell, (child) => execute(child, command))
      : await execute(shell, command)
  }
  return exitCode
}

async function execute(shell: Shell, node: Node): Promise<number> {
  const { cpu, signal } = shell.process
  await cpu.spend(signal)
  if (signal.aborted) throw new Jump('exit', EXIT_TERMINATED)
  const exitCode = (shell.status = await executeNode(shell, node))
  if (exitCode !== 0 && shell.options.has('errexit') && !shell.isInCondition && triggersErrexit(node))
    throw new Jump('exit', exitCode)
  return exitCode
}

function triggersErrexit(node: Node): boolean {
  return node.type === 'Pipeline'
    ? !isNegated(node)
    : ['Command', 'Subshell', 'TestCommand', 'ArithmeticCommand'].includes(node.type)
}

async function executeNode(shell: Shell, node: Node): Promise<number> {
  switch (node.type) {
    case 'Command':
      return executeCommand(shell, node)
    case 'CompoundList':
      return executeList(shell, node.commands)
    case 'BraceGroup':
      return execute(shell, node.body)
    case 'Subshell':
      return runSubshell(shell, {}, (child) => execute(child, node.body))
    case 'Redirected':
      return executeRedirected(shell, node)
    case 'Pipeline':
      if (node.prefixes.some(({ type }) => type === 'Time')) return executeTimed(shell, node)
      return isNegated(node) ? Number(await succeeds(shell, { ...node, prefixes: [] })) : executePipeline(shell, node)
    case 'AndOr':
      return executeAndOr(shell, node)
    case 'If':
      return executeIf(shell, node)
    case 'Case':
      return executeCase(shell, node)
    case 'While':
      return loop(shell, node.body, async () => (await succeeds(shell, node.clause)) === (node.kind === 'while'))
    case 'For':
      return executeFor(shell, node)
    case 'ArithmeticFor':
      return loop(shell, node.body, async (iteration) => {
        await evaluateArithmetic(shell, iteration === 0 ? node.initialize : node.update)
        return !node.test || (await evaluateArithmetic(shell, node.test)) !== 0n
      })
    case 'ArithmeticCommand':
      return (await evaluateArithmetic(shell, node.expression)) ? 0 : 1
    case 'TestCommand':
      return (await evaluateTest(shell, node.expression)) ? 0 : 1
    case 'Function':
      shell.functions.set(node.name.value, node.body)
      return 0
    case 'Coproc':
    case 'Select':
      throw new UnsupportedError(node.type.toLowerCase())
    default:
      throw unknownSyntax(node)
  }
}

async function executeRedirected(shell: Shell, { command, redirects }: ast.Redirected): Promise<number> {
  let exitCode: number | undefined
  await withRedirections(shell, redirects, async () => (exitCode = await execute(shell, command)))
  if (exitCode === undefined && shell.options.has('errexit') && !shell.isInCondition) throw new Jump('exit', 1)
  return exitCode ?? 1
}

async function succeeds(shell: Shell, condition: Node): Promise<boolean> {
  const { isInCondition } = shell
  shell.isInCondition = true
  return (await execute(shell, condition).finally(() => (shell.isInCondition = isInCondition))) === 0
}

function isNegated({ prefixes }: ast.Pipeline): boolean {
  return prefixes.filter(({ type }) => type === 'Negation').length % 2 === 1
}

/** Implements `time`. The elapsed time comes from the server's clock, and the CPU time is always zero. */
async function executeTimed(shell: Shell, node: ast.Pipeline): Promise<number> {
  const { clock } = shell.process.host
  const start = clock.now()
  const exitCode = await executeNode(shell, { ...node, prefixes: node.prefixes.filter(({ type }) => type !== 'Time') })
  const seconds = (clock.now() - start) / 1000
  shell.stdio.stderr.write(
    node.prefixes.some((prefix) => prefix.type === 'Time' && prefix.posix)
      ? `real ${seconds.toFixed(2)}\nuser 0.00\nsys 0.00\n`
      : `\nreal\t${Math.floor(seconds / 60)}m${(seconds % 60).toFixed(3)}s\nuser\t0m0.000s\nsys\t0m0.000s\n`,
  )
  return exitCode
}

async function executePipeline(shell: Shell, { commands, operators }: ast.Pipeline): Promise<number> {
  if (commands.length === 1) return execute(shell, commands[0]!)
  const pipes = operators.map(() => new Pipe())
  const stages = commands.map((command, index) => {
    const [stdin, stdout] = [pipes[index - 1], pipes[index]]
    const stdio = {
      ...(stdin && { stdin }),
      ...(stdout && { stdout }),
      ...(stdout && operators[index] === '|&' && { stderr: stdout }),
    }
    return runSubshell(shell, stdio, (child) => execute(child, command)).finally(() => {
      stdin?.end()
      stdout?.end()
    })
  })
  const exitCodes = await Promise.all(stages)
  return (shell.options.has('pipefail') ? exitCodes.findLast(Boolean) : exitCodes.at(-1)) ?? 0
}

async function executeAndOr(shell: Shell, { commands, operators }: ast.AndOr): Promise<number> {
  for (const [index, command] of commands.entries()) {
    if (index > 0 && (operators[index - 1] === '&&') !== (shell.status === 0)) continue
    await (index < commands.length - 1 ? succeeds(shell, command) : execute(shell, command))
  }
  return shell.status
}

async function executeIf(shell: Shell, node: ast.If): Promise<number> {
  for (const branch of [node, ...node.elif]) {
    if (await succeeds(shell, branch.clause)) return execute(shell, branch.then)
  }
  return node.else ? execute(shell, node.else) : 0
}

async function executeCase(shell: Shell, { word, items }: ast.Case): Promise<number> {
  const text = await expandText(shell, word)
  for (const { pattern, body, terminator = ';;' } of items) {
    if (terminator !== ';;') throw new UnsupportedError(terminator)
    for (const alternative of pattern) {
      if (matchesGlob(await expandPattern(shell, alternative), text)) return execute(shell, body)
    }
  }
  return 0
}

async function executeFor(shell: Shell, { name, wordlist, body }: ast.For): Promise<number> {
  const values = wordlist ? await expandArguments(shell, wordlist) : shell.args.slice(1)
  return loop(shell, body, async (iteration) => {
    if (iteration < values.length) setVariable(shell, name.value, values[iteration])
    return iteration < values.length
  })
}

async function loop(shell: Shell, body: Node, advance: (iteration: number) => Promise<boolean>): Promise<number> {
  let exitCode = 0
  for (let iteration = 0; ; iteration++) {
    shell.loops++
    try {
      if (!(await advance(iteration))) break
      exitCode = await execute(shell, body)
    } catch (error) {
      if (!(error instanceof Jump) || error.kind === 'exit' || error.kind === 'return') throw error
      if (error.value > 1) throw new Jump(error.kind, error.value - 1)
      exitCode = 0
      if (error.kind === 'break') break
    } finally {
      shell.loops--
    }
  }
  return exitCode
}

/** Evaluates `[[ ... ]]`. */
async function evaluateTest(shell: Shell, node: ast.TestExpression): Promise<boolean> {
  switch (node.type) {
    case 'TestGroup':
      return evaluateTest(shell, node.expression)
    case 'TestNot':
      return (await evaluateTest(shell, node.operand)) === (node.negations.length % 2 === 0)
    case 'TestUnary':
      return unaryTest({ ...shell.process, fs: shell.fs }, node.operator, await expandText(shell, node.operand))
    case 'TestLogical': {
      const decisive = node.operator === '||'
      for (const operand of node.operands) if ((await evaluateTest(shell, operand)) === decisive) return decisive
      return !decisive
    }
    case 'TestBinary':
      return evaluateComparison(shell, node)
    default:
      throw unknownSyntax(node)
  }
}

async function evaluateComparison(shell: Shell, { left, operator, right }: ast.TestBinaryExpression): Promise<boolean> {
  if (isIntegerComparison(operator))
    return binaryTest(String(await expandNumber(shell, left)), operator, String(await expandNumber(shell, right)))
  if (!['=', '==', '!='].includes(operator)) throw new UnsupportedError(`operator ${operator}`)
  const [text, glob] = [await expandText(shell, left), await expandPattern(shell, right)]
  if (/[?*+@!]\(/.test(glob)) throw new UnsupportedError(glob)
  return matchesGlob(glob, text) === (operator !== '!=')
}

async function executeCommand(shell: Shell, { name, args, prefix, redirects }: ast.Command): Promise<number> {
  shell.substitutionStatus = 0
  const command = await expandArguments(shell, name ? [name, ...args] : [])
  const assignments = prefix.filter((item) => item.type === 'Assignment')
  if (command.length === 0) {
    await assign(shell, assignments)
    return withRedirections(shell, redirects, async () => shell.substitutionStatus)
  }
  if (shell.options.has('xtrace')) shell.stdio.stderr.write(`+ ${command.join(' ')}\n`)
  if (command.length === 1 && command[0] === 'exec') {
    await assign(shell, assignments)
    return (await applyRedirections(shell, redirects)) ? 0 : 1
  }
  return withRedirections(shell, redirects, () => invokeWith(shell, assignments, command))
}

async function assign(shell: Shell, assignments: readonly ast.Assignment[]): Promise<void> {
  for (const assignment of assignments) setVariable(shell, assignment.name, await assignedValue(shell, assignment))
}

/** Runs a command with temporary variable assignments, as in `A=1 command`, and then restores the previous values. */
async function invokeWith(
  shell: Shell,
  assignments: readonly ast.Assignment[],
  command: readonly string[],
): Promise<number> {
  const saved = assignments.map(({ name }) => ({
    name,
    value: shell.variables.get(name),
    wasExported: shell.exported.has(name),
  }))
  await assign(shell, assignments)
  for (const { name } of saved) shell.exported.add(name)
  return invoke(shell, command).finally(() => {
    for (const { name, value, wasExported } of saved) {
      setVariable(shell, name, value)
      if (!wasExported) shell.exported.delete(name)
    }
  })
}

async function expandArguments(shell: Shell, words: readonly ast.CommandArgument[]): Promise<string[]> {
  const fields: string[][] = []
  for (const word of words) {
    fields.push(
      word.type === 'Word' ? await expandFields(shell, word) : [`${word.name}=${await assignedValue(shell, word)}`],
    )
  }
  return fields.flat()
}

async function assignedValue(shell: Shell, { name, value, index, append }: ast.Assignment): Promise<string> {
  if (index || value.type !== 'Word') throw new UnsupportedError('an array')
  return (append ? (shell.variables.get(name) ?? '') : '') + (await expandAssigned(shell, value))
}

async function invoke(shell: Shell, command: readonly string[]): Promise<number> {
  const [name = '', ...args] = command
  const body = shell.functions.get(name)
  if (body) return callFunction(shell, body, args)
  const builtin = BUILTINS.get(name)
  if (builtin) return (await builtin(shell, args)) ?? 0
  const exitCode = await spawn(currentProcess(shell), command)
  // In a real shell, `echo` and `printf` are builtins, so their SIGPIPE ends the shell itself. Exit here too, so that a
  // loop such as `while :; do echo y; done | head` stops.
  if (exitCode === EXIT_BROKEN_PIPE && (name === 'echo' || name === 'printf')) throw new Jump('exit', exitCode)
  return exitCode
}

async function callFunction(shell: Shell, body: Node, parameters: readonly string[]): Promise<number> {
  const { args, shadowed, loops } = shell
  const locals = new Map<string, string | undefined>()
  Object.assign(shell, { args: [args[0]!, ...parameters], shadowed: locals, loops: 0 })
  try {
    return await nested(shell, () => execute(shell, body)).catch(catchReturn)
  } finally {
    for (const [name, value] of locals) {
      shell.readOnly.delete(name)
      setVariable(shell, name, value)
    }
    Object.assign(shell, { args, shadowed, loops })
  }
}
