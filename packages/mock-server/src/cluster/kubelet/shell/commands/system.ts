import { pause } from '@freshread/core/apiserver'
import type { Process } from '../../runtime/process.ts'
import { raceAbort, withTimeout } from '../../runtime/signals.ts'
import { UnsupportedError, ignoreUnlessStrict, parseOptions, spawn, writeLines, type Commands } from '../command.ts'

const UNIT_MS: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }
const EXIT_TIMED_OUT = 124

export const systemCommands: Commands = {
  async sleep({ host, cpu, signal }, [first = '', ...rest]) {
    const ms = [first, ...rest].reduce((sum, text) => sum + parseInterval(text), 0)
    await pause(host.clock, ms, signal)
    if (ms > 0 && !signal.aborted) cpu.refill()
  },
  timeout(process, [interval = '', ...command]) {
    if (interval.startsWith('-')) throw new UnsupportedError(`option ${interval}`)
    return withTimeout(process.host.clock, parseInterval(interval) || Infinity, process.signal, async (signal) => {
      const expired = new AbortController()
      const hangups = [...process.hangups, expired.signal]
      const exitCode = await raceAbort(
        spawn({ ...process, signal, killed: signal, hangups }, command),
        signal,
        EXIT_TIMED_OUT,
      )
      if (signal.aborted) expired.abort()
      return exitCode
    })
  },
  env(process, args) {
    const rest = args.slice(args[0] === '-i' ? 1 : 0)
    const variables = new Map(args[0] === '-i' ? [] : Object.entries(process.env))
    while (rest[0]?.includes('=')) {
      const [name = '', value = ''] = rest.shift()!.split(/=(.*)/s)
      variables.set(name, value)
    }
    if (rest.length > 0) return spawn({ ...process, env: Object.fromEntries(variables) }, rest)
    return writeLines(
      process.stdout,
      [...variables].map((variable) => variable.join('=')),
    )
  },
  printenv(process, names) {
    if (names.length === 0) return spawn(process, ['env'])
    const defined = names.filter((name) => Object.hasOwn(process.env, name))
    writeLines(
      process.stdout,
      defined.map((name) => process.env[name]!),
    )
    return defined.length === names.length ? 0 : 1
  },
  date(process, args) {
    const isoFormat = args.includes('-Iseconds') ? '+%FT%T+00:00' : undefined
    const [format = isoFormat ?? '+%a %b %e %T %Z %Y'] = parseOptions(
      args.filter((arg) => arg !== '-Iseconds'),
      'u',
      { utc: 'u' },
    ).operands
    if (!format.startsWith('+')) throw new Error(`invalid date '${format}'`)
    process.stdout.write(`${formatNow(process, format.slice(1))}\n`)
  },
  uptime(process) {
    const { clock, startedAt } = process.host
    const minutes = Math.floor((clock.now() - startedAt) / 60_000)
    process.stdout.write(` ${formatNow(process, '%T')} up ${minutes} min,  0 users,  load average: 0.00, 0.00, 0.00\n`)
  },
  uname({ fs, stdout }, args) {
    const { options } = parseOptions(args.length > 0 ? args : ['-s'], 'asnm')
    const fields = Object.entries({ s: 'Linux', n: fs.readText('/etc/hostname').trim(), m: 'x86_64' })
    stdout.write(
      `${fields.flatMap(([letter, value]) => (options.has('a') || options.has(letter) ? [value] : [])).join(' ')}\n`,
    )
  },
  hostname({ fs, stdout }, args) {
    parseOptions(args, 'sf')
    stdout.write(fs.readFile('/etc/hostname'))
  },
  id({ host: { userId, groupIds }, stdout }, args) {
    const { options } = parseOptions(args, 'ugG')
    const [groupId = 0] = groupIds
    if (options.has('u')) return stdout.write(`${userId}\n`)
    if (options.has('g')) return stdout.write(`${groupId}\n`)
    if (options.has('G')) return stdout.write(`${groupIds.join(' ')}\n`)
    const groups = groupIds.some(Boolean)
      ? ` groups=${groupIds
          .toSorted((a, b) => a - b)
          .map(formatId)
          .join()}`
      : ''
    return stdout.write(`uid=${formatId(userId)} gid=${formatId(groupId)}${groups}\n`)
  },
  whoami({ host: { userId }, stdout }) {
    if (userId !== 0) throw new Error(`unknown uid ${userId}`)
    stdout.write('root\n')
  },
  pwd: ({ fs, stdout }) => stdout.write(`${fs.cwd}\n`),
  nohup(process, command) {
    process.ignoreHangup?.()
    return spawn({ ...process, hangups: [] }, command)
  },
  busybox: spawn,
}

function formatId(id: number): string {
  return id === 0 ? '0(root)' : String(id)
}

function parseInterval(text: string): number {
  if (/^inf(?:inity)?$/i.test(text)) return Infinity
  const [, amount, unit = 's'] = /^(\d+(?:\.\d*)?|\.\d+)([smhd])?$/.exec(text) ?? []
  if (amount === undefined) throw new Error(`invalid time interval '${text}'`)
  return Math.ceil(Number(amount) * UNIT_MS[unit]!)
}

/** Formats the current time in UTC, like `strftime`. */
function formatNow(process: Process, format: string): string {
  const time = process.host.clock.now()
  const date = new Date(time)
  const [Y, m, d, H, M, S, milliseconds] = date.toISOString().split(/\D/)
  const [a, , b] = date.toUTCString().split(/,? /)
  const fields: Record<string, string | undefined> = {
    Y,
    m,
    d,
    H,
    M,
    S,
    a,
    b,
    e: String(date.getUTCDate()).padStart(2),
    s: String(Math.floor(time / 1000)),
    N: `${milliseconds}000000`,
    F: `${Y}-${m}-${d}`,
    T: `${H}:${M}:${S}`,
    Z: 'UTC',
    z: '+0000',
    '%': '%',
  }
  return format.replaceAll(/%(.)/g, (match, letter: string) => {
    if (!fields[letter]) ignoreUnlessStrict(process, `format ${match}`)
    return fields[letter] ?? match
  })
}
