import { describe, expect, it } from 'vitest'
import { createContainer } from '../../../../test/container.ts'
import { toText } from '../runtime/bytes.ts'
import { Pipe } from '../runtime/pipe.ts'
import { runCommand } from './run-command.ts'

/** Bash with GNU coreutils prints the same for each of these. */
const SCRIPTS: [script: string, stdout: string, exitCode?: number][] = [
  ['echo a; exit 3', 'a\n', 3],
  ['exit 257', '', 1],
  ['echo -n "a  b" \'$c\' d\\ e; echo -e "\\tü"', 'a  b $c d e\tü\n'],
  ['a="1  2"; printf "[%s]" $a "$a" $none "" x$a', '[1][2][1  2][][x1][2]'],
  ['printf "%03d %-3s|%.2f%%\\n" 7 a 1.5', '007 a  |1.50%\n'],
  ['set -- "a b" c; printf "[%s]" "$@" $#; shift; echo $1', '[a b][c][2]c\n'],
  ['for a in "$@"; do echo never; done', ''],
  ['IFS=,; a=1,,2; printf "[%s]" $a', '[1][][2]'],
  ['a=web-1.x.y; echo ${a##*-} ${a#*.} ${a%.*} ${a%%.*} ${#a} ${a:1:2}', '1.x.y x.y web-1.x web-1 9 eb\n'],
  ['e=; echo ${u:-d} ${e-d}${e:+p} ${u:=s} $u', 'd s s\n'],
  ['i=2; echo $((i * (3 + $i) % 7)) $((i++)) $((i += 2)) $((i > 1 ? 7 / 2 : 0)) $((-i))', '3 2 5 3 -5\n'],
  ['a=$(echo x; echo; exit 4); echo $? "$a" `expr 1 + 2`', '4 x 3\n'],
  ['A=1 sh -c \'echo $A $0 $1\' n p; B=2; export C="3 4"; printenv A B C', '1 n p\n3 4\n', 1],
  ['env -i A=b=c env', 'A=b=c\n'],
  ['false && echo a || echo b; ! true; echo $?', 'b\n1\n'],
  ['set -e; false || true; false && true; if false; then :; fi; ! true; echo a; (exit 5); echo b', 'a\n', 5],
  ['false | true; echo $?; set -euo pipefail; false | true; echo b', '0\n', 1],
  ['if [ 1 -gt 2 ]; then echo a; elif [ ! -f x -a a != b ]; then echo b; else echo c; fi', 'b\n'],
  ['[[ ab == a* && ! -z a && ab != "a*" ]] && echo y', 'y\n'],
  ['case web-0 in db*) echo a;; x|*-[0-9]) echo b;; *) echo c;; esac', 'b\n'],
  ['for i in $(seq 1 3) {4..6}; do [ $i = 2 ] && continue; [ $i = 5 ] && break; echo $i; done', '1\n3\n4\n'],
  ['for ((i = 0; i < 2; i++)); do until false; do echo $i; continue 2; done; done', '0\n1\n'],
  ['a=0; f() { local a=$1; echo $a; return 7; }; f 1; echo $? $a; (a=2); echo $a', '1\n7 0\n0\n'],
  ["trap 'echo bye $?' EXIT; exit 2", 'bye 2\n', 2],
  ['(exit 3) & wait $!; echo $?; sleep 9 & kill $!; wait $!; echo $?', '3\n143\n'],
  ['echo a > f; echo b >> f; cat < f; { echo c >&2; } 2>&1; echo d > /dev/null; cat /dev/null', 'a\nb\nc\n'],
  ['(exec > f; echo a); echo b; cat f', 'b\na\n'],
  ['a=1; cat <<E\n$a \\$a "q"\nE\ncat <<"E"\n$a\nE\ncat <<< $a', '1 $a "q"\n$a\n1\n'],
  ['printf "a b  c\\nd\\n" | while read x y; do echo "$y-$x"; done', 'b  c-a\n-d\n'],
  ['while true; do echo y; done | head -2; yes | head -c 3', 'y\ny\ny\ny'],
  ['printf "#!/bin/sh\\necho \\$1; v=2" > s; chmod +x s; ./s 1; . ./s; eval "echo \\$v"', '1\n\n2\n'],
  [
    'mkdir -p d/e; touch d/a.c d/b.c d/.h.c; echo d/*.c "d/*" d/*.x */?; cd d; ls',
    'd/a.c d/b.c d/* d/*.x d/e\na.c\nb.c\ne\n',
  ],
  ['mkdir d; echo a > d/f; cp -r d e; echo b >> e/f; mv e g; ln -s g l; cat d/f l/f; rm -r d; ls', 'a\na\nb\ng\nl\n'],
  ['echo a > f; mv f .; cat missing f', 'a\n', 1],
  ['mkdir d; echo a | tee d/f g; find . -type f -not -path "./g" -exec stat -c "%s %n" {} \\;', 'a\n2 ./d/f\n'],
  ['seq 12 | grep "^1\\|9" | sort -rn | tail -n +2 | tr "\\n" ,; echo a | grep -q b', '11,10,9,1,', 1],
  ['echo a:b:c | cut -d: -f2- | sed "s/\\([bc]\\)/<\\1&>/g" | tr a-z A-Z', '<BB>:<CC>\n'],
  ['printf "a\\na\\nb\\n" | uniq | wc -l; basename /a/b.c .c; dirname /a/b', '2\nb\n/a\n'],
  [
    'printf "\\377\\0" | gzip | gunzip | base64; echo YQ== | base64 -d | md5sum',
    '/wA=\n0cc175b9c0f1b6a831c399e269772661  -\n',
  ],
  ['mkdir d e; echo a > d/f; tar czf t d; tar tf t; tar -xf t -C e --strip-components=1; cat e/f', 'd/\nd/f\na\n'],
  ['printf "A\\nb\\nc\\n" | grep -i -e a -e b -c; echo -x | grep -- -x', '2\n-x\n'],
  ['command -v nope || nope', '', 127],
]

it.each(SCRIPTS.map(([script, stdout, exitCode = 0]) => [script, stdout, exitCode] as const))(
  'runs %j with the expected output and exit code',
  async (script, stdout, exitCode) => {
    const process = createContainer().exec(script)
    expect([await process.exitCode, process.stdout()]).toEqual([exitCode, stdout])
  },
)

it.each([
  ['if true', 2, 'syntax error'],
  ['set -u; echo $a', 2, 'a: parameter not set'],
  ['sleep soon', 1, "invalid time interval 'soon'"],
  ['date foo', 1, 'invalid date'],
  ['echo > /no/f', 1, '/no/f: No such file or directory'],
  ['a=(1 2)', 127, 'an array is not supported'],
  ['grep -P a', 127, 'option -P is not supported'],
  ['constructor', 127, 'constructor: not found'],
  ['f() { f; }; f', 2, 'recursion limit'],
  ['echo "#!./s" > s; ./s', 1, 'too many nested processes'],
  ['a=a; while :; do a=$a$a; done', 2, 'word too long'],
  ['echo {1..999}{1..999}', 2, 'argument list too long'],
  ['ln -s a b; ln -s b a; cat a', 1, 'Too many levels'],
  ['seq 999 | tar xf -', 1, 'tar: '],
])('reports the error in %j', async (script, exitCode, message) => {
  const process = createContainer().exec(script)
  expect([await process.exitCode, process.stderr()]).toEqual([exitCode, expect.stringContaining(message)])
})

it("sees neither the host's files, programs nor environment", async () => {
  const { exitCode, stdout } = createContainer().exec(
    `cat '../../..${import.meta.filename}'; env; '${process.execPath}' --version`,
  )
  expect([await exitCode, stdout()]).toEqual([127, 'HOME=/root\n'])
})

it("connects a registered command's stdin and stdout in a pipeline", async () => {
  const { exec } = createContainer({
    commands: {
      shout: async ({ stdin, stdout, command }) => stdout.write((await stdin.text()).toUpperCase() + command[1]),
    },
  })
  const process = exec('printf a | /opt/shout ! | cat')
  expect([await process.exitCode, process.stdout()]).toEqual([0, 'A!'])
})

describe('time', () => {
  it("streams a script's output as the fake clock advances, and leaves no timer after a disconnect", async () => {
    const { clock, exec } = createContainer()
    const process = exec('touch f; tail -f f & timeout 1 sleep 9; echo $?; while true; do date >> f; sleep 5; done')
    await clock.step(8000)
    expect(process.stdout()).toBe('124\nThu Jan  1 00:00:01 UTC 2026\nThu Jan  1 00:00:06 UTC 2026\n')
    process.disconnect()
    await clock.step(0)
    expect([await process.exitCode, clock.pendingTimers]).toEqual([137, 0])
  })

  it('pauses a loop that never sleeps', async () => {
    const { clock, exec } = createContainer()
    exec('while :; do :; done')
    await clock.step(0)
    expect(clock.pendingTimers).toBe(1)
  })

  it.each([
    ['sleep 99', 143, ''],
    ['exec sleep infinity', 143, ''],
    ['trap "echo bye; sleep 1; exit 0" SIGTERM; while true; do sleep 9; done', 0, 'bye\n'],
    ['trap : TERM INT; sleep infinity & wait', 143, ''],
    ['trap "" TERM; sleep 99', undefined, ''],
  ])('after SIGTERM, the script %j has the exit code %s', async (script, exitCode, log) => {
    const { clock, instance } = createContainer()
    instance.start(runCommand, ['sh', '-c', script], async () => 127)
    await clock.step(0)
    instance.terminate()
    await clock.step(1000)
    expect([instance.exit?.exitCode, toText(instance.log.tail(9))]).toEqual([exitCode, log])
  })
})

describe('stdin that stays open', () => {
  it('runs each complete command as it arrives', async () => {
    const { clock, exec } = createContainer()
    const stdin = new Pipe()
    const process = exec('sh', stdin)
    stdin.write('echo a\nif true; then\n')
    await clock.step(0)
    expect(process.stdout()).toBe('a\n')
    stdin.write('echo b; fi\ncat <<E\nc\nE\nexit 4\n')
    expect([await process.exitCode, process.stdout()]).toEqual([4, 'a\nb\nc\n'])
  })

  it('prompts and echoes on a terminal', async () => {
    const { clock, exec } = createContainer()
    const stdin = new Pipe()
    const process = exec('sh', stdin, true)
    await clock.step(0)
    stdin.write('pwx\x7fd\r\x04')
    expect([await process.exitCode, process.stdout()]).toEqual([0, '/work # pwx\b \bd\r\n/work\r\n/work # '])
  })

  it.each(['cf', 'zcf'])('extracts binary files and long names from tar %s', async (flags) => {
    const data = Uint8Array.from({ length: 70_001 }, (_, index) => (index < 2048 ? 0 : index))
    const path = `/data/${'ü'.repeat(120)}/a b`
    const packing = createContainer({ files: { [path]: data, '/data/empty': '' } }).exec(`tar ${flags} - /data`)
    await packing.exitCode
    const stdin = new Pipe()
    stdin.write(packing.bytes().subarray(0, 100))
    stdin.write(packing.bytes().subarray(100))
    const { fs, exec } = createContainer()
    expect(await exec('tar --no-same-owner -xmf - -C /tmp', stdin).exitCode).toBe(0)
    expect([Buffer.compare(fs.readFile(`/tmp${path}`), data), fs.readText('/tmp/data/empty')]).toEqual([0, ''])
  })
})
