// A script either has bash's result or causes a warning.
import { expect, it } from 'vitest'
import { createContainer } from '../../../../test/container.ts'

/** The results are those of bash 5.2. */
const SUPPORTED: [script: string, stdout: string, exitCode?: number][] = [
  ['echo a > f; echo $(<f) "$(< f)" `<f`', 'a a a\n'],
  ['echo a > f; x=$(0<f); echo "[$x]"', '[a]\n'],
  ['readonly a=1; (a=2) || echo no', 'no\n'],
  ['a=1; f() { local a; echo "[$a]"; }; f', '[]\n'],
  ['f() { echo f; }; unset -f f; f; echo $?', '127\n'],
  ['f() { echo f; }; unset f; f; echo $?', '127\n'],
  ['f=1; f() { echo f; }; unset -f f; echo $f', '1\n'],
  ['export a=1; unset a; a=2; printenv a', '', 1],
  ["trap 'echo a' EXIT; trap EXIT", ''],
  ["trap 'echo a' 0; trap 0", ''],
  ['echo "[$!]"', '[]\n'],
  ['cd -- /tmp; pwd', '/tmp\n'],
  ['cd /tmp; cd /; cd -', '/tmp\n'],
  ["echo 'echo $1' > s; . ./s a", 'a\n'],
  ['read a b <<< \'x\\ y z\'; echo "$a|$b"', 'x y|z\n'],
  ["printf 'a\\\\\\nb\\n' | { read a; echo $a; }", 'ab\n'],
  ['read <<< \'  a  \'; echo "[$REPLY]"', '[  a  ]\n'],
  ['IFS=: read a b <<< \'1:2:\'; echo "$a|$b"', '1|2\n'],
  ["IFS=', ' read a b c <<< '1 , 2, 3'; echo \"$a|$b|$c\"", '1|2|3\n'],
  ["IFS=$'\\t' read a b <<< $'1\\t\\t2'; echo \"$a|$b\"", '1|2\n'],
  ["printf '%.3d|%05d|%x\\n' 1 -1 -1", '001|-0001|ffffffffffffffff\n'],
  ["printf '\\u00e9\\n'", 'é\n'],
  ["printf '%b' '\\0101'", 'A'],
  ["echo -e '\\0101\\u0041'", 'AA\n'],
  ['echo $((10#08))', '8\n'],
  ['a=-010; echo $((a))', '-8\n'],
  ['echo $((99999999999999999999))', '7766279631452241919\n'],
  ['a=abcdef; echo ${a: -2} ${a:1:-1} ${a:(-2)} ${a::2}', 'ef bcde ef ab\n'],
  ['a=abcdef; i=1; echo ${a:i:i+1}', 'bc\n'],
  ['a=abcdef; echo ${a:010} "[${a: -9}]"', '[]\n'],
  ['a=😀é; echo ${#a} ${a:1}', '2 é\n'],
  ['set -- ab cd; echo ${#@} ${#*} ${#} ${#1}', '2 2 2 2\n'],
  ['set -- ab cb; echo ${@%b} "${*#a}"', 'a c b cb\n'],
  ['set -- \'a b\' c; printf \'[%s]\' "${@:-x}" ${1+"$@"}', '[a b][c][a b][c]'],
  ['set --; printf \'[%s]\' "${@:-x}" "${@-y}" "${*+z}"', '[x][y][]'],
  ['set -- a b; IFS=,; echo "$*"', 'a,b\n'],
  ["set -- 'a b' c; IFS=; printf '[%s]' $* $@", '[a b][c][a b][c]'],
  ['printf \'[%s]\' ${u:-"a b"} ${u:-a b} "${u:-a b}" ${u:-\'*\'} ${u:-""}', '[a b][a][b][a b][*][]'],
  ['a=1; printf \'[%s]\' ${a:+-n "b c"}', '[-n][b c]'],
  ['echo ${u:-~} "${u:-~}"', '/root ~\n'],
  ["a='a]b'; echo ${a#*[]]} ${a%[!a]}", 'b a]\n'],
  ["printf '[%s]' {,a}", '[a]'],
  ['touch a; v=a; echo [$v] ["a"]', 'a a\n'],
  ['[[ 1+1 -eq 2 ]]; echo $?', '0\n'],
  ['[[ 010 -eq 8 ]]; echo $?', '0\n'],
  ['[[ $u -eq 0 ]]; echo $?', '0\n'],
  ['[ -a = -a ]; echo $?; [ ! = ! ]; echo $?', '0\n0\n'],
  ["[ ! a -a '' ]; echo $?", '0\n'],
  ['[ 9007199254740993 -eq 9007199254740992 ]; echo $?', '1\n'],
  ['[ a = a; echo $?', '2\n'],
  ['echo a | cat /dev/fd/0', 'a\n'],
  ['echo a > -; cat < -', 'a\n'],
  ['touch ab; echo x > a*; cat ab', 'x\n'],
  ["a=$'\tb'; cat <<-E\n\t$a\n\tE", '\tb\n'],
  ['f() { break; }; for i in 1 2; do f; echo $i; done', '1\n2\n'],
  ['break; echo a', 'a\n'],
  ['for i in 1; do break 2; done; echo a', 'a\n'],
  ['for i in 1 2; do continue 2; done; echo a', 'a\n'],
  ['shift -1; echo $?', '1\n'],
  ['! ! true; echo $?', '0\n'],
  ['printf \'[%s]\' "$IFS"', '[ \t\n]'],
  ["o=$IFS; IFS=,; IFS=$o; a='1 2'; printf '[%s]' $a", '[1][2]'],
  ["IFS=', '; a='1 , 2,,3'; printf '[%s]' $a", '[1][2][][3]'],
  ['a=f; a=g echo x > $a; ls', 'f\n'],
  ['set -e; a=$(false; echo b); echo $a', 'b\n'],
  ['set -e; { echo a; } > /no/f; echo b', '', 1],
  ["x=$(printf 'a\\0b'); echo $x", 'ab\n'],
  ["case '[' in [[]) echo y;; esac", 'y\n'],
  ['v=a; echo [$v] [$(echo b)]', '[a] [b]\n'],
  ['echo $((10#08)) $((0x1f))', '8 31\n'],
  ["printf '%d %d %03d\\n' 0x10 010 -1", '16 8 -01\n'],
  ['a=abcdef; echo ${a:(-2)} "[${a: -9}]"', 'ef []\n'],
  ['f() { local -r a=1; (a=2) || echo $a; }; f; a=3; echo $a', '1\n3\n'],
  ["[ ! = ! ] && [ ! a -a '' ] && echo y", 'y\n'],
  ['sleep 9 & kill -9 $!; wait $!; echo $?', '137\n'],
  ['sh -c \'trap "echo a" TERM EXIT; sleep 9\' & sleep 1; kill -s KILL $!; wait $!; echo $?', '137\n'],
  ['sleep 9 & kill -n 15 -- $!; wait $!; echo $?', '143\n'],
  ['sleep 9 & p=$!; (sleep 1; kill $p) & wait $p; echo $?', '143\n'],
  ['sleep 1 & while kill -0 $!; do sleep 1; done; wait $!; echo $?', '0\n'],
  ['kill -0 $p || kill "$p" || wait "$p" || echo gone', 'gone\n'],
  ['sleep 1 & p=$!; (exit 3) & wait -n; echo $?; wait $p; echo $?; wait -n; echo $?', '3\n0\n127\n'],
  ["trap 'true; exit' EXIT; exit 4", '', 4],
  ["trap '' XFSZ SIGRTMIN+3; echo a", 'a\n'],
  ['command cd /tmp; pwd; command exit 3', '/tmp\n', 3],
  ['readonly a=1; readonly a=2; unset a; echo $? $a', '1 1\n'],
  ['export a.b=1 c=2; echo $? $c; unset a-b; echo $?', '1 2\n0\n'],
  ['f() { local -a l; echo a; }; export -f f; f', 'a\n'],
  ["a=x; a=$a:~/b:~:'~'; echo $a ~5 a=~b", 'x:/root/b:/root:~ ~5 a=~b\n'],
  ['echo {08..10} {1..002}', '08 09 10 001 002\n'],
  ["[ ! -z ')' ]; echo $?", '0\n'],
  ["printf 'C:\\conf'", 'C:\\conf'],
  ['case - in [a\\-z]) echo y;; esac', 'y\n'],
  ['CDPATH= cd /tmp; bash --posix -c pwd', '/tmp\n'],
  ['{ time sleep 1; } 2>&1 | grep -c ^real; time ! echo a', '1\na\n', 1],
  ['{ time -p sleep 2; } 2>&1 | cut -c 1-6', 'real 2\nuser 0\nsys 0.\n'],
  ['command $u; echo $?', '0\n'],
]

const UNSUPPORTED = [
  'cat <(echo a)',
  'a=(1 2); echo ${a[1]}',
  'declare x=1; echo $x',
  'getopts a: o -a 1; echo $o',
  'local a=1; echo $? $a',
  'f() { local -i a=1+1; echo $a; }; f',
  'f() { local -n a=b; b=1; echo $a; }; f',
  'export a=1; export -n a; printenv a',
  "export a=1; export -p | grep -c ' a='",
  'f() { local -; set -f; }; f',
  'a=1; unset \'a[0]\'; echo "[$a]"',
  "a=1; set | grep -c '^a=1'",
  'set -e; echo $-',
  'set +B; echo {a,b}',
  'bash --version | head -c 3',
  "trap 'echo a' EXIT; trap",
  "trap 'echo a' EXIT; trap -p",
  "trap 'echo a' NOPE; echo $?",
  "trap 'echo a' USR1; kill -USR1 $$; echo b",
  "trap 'echo a' TERM; kill $$; echo b",
  'sleep 1 & kill -HUP $!; wait $!; echo $?',
  'sleep 1 & kill %1; wait $!; echo $?',
  'kill -l 15',
  '(exit 3) & wait %1; echo $?',
  'cd -P /tmp; pwd',
  'exec -a x echo a',
  "read 'a[0]' <<< b; echo $a",
  'printf -v a %s b; echo $a',
  "printf '%d %d %d\\n' 0x10 010 \"'a\"",
  "printf '%b' 'a\\cb'",
  "echo -e 'a\\cb'",
  "printf 'a%'",
  'echo $((2**3))',
  'echo $((2#101)) $((16#ff))',
  'echo $((08))',
  'a=1+2; echo $((a*2)) $(($a*2))',
  'a=b; b=2; echo $((a))',
  'op=+; echo $((1 $op 2))',
  'echo $((1 2))',
  'echo $((1 +))',
  'echo $((1.5))',
  'echo $((a[0]))',
  'a=1; echo $((a[0]=2)) $a',
  'n=a; (($n=2)); echo $a',
  'n=a; a=1; (($n++)); echo $a',
  'echo $(( (1,2) )) $((1<2==1)) $((~0)) $((!1)) $((- -1)) $((--1))',
  'a=3; echo $((a<<=1)) $((a**=2))',
  'a=abc; echo ${a//b/x} ${a/b/x}',
  'a=abc; echo ${a^^} ${a^}',
  'a=b; b=1; echo ${!a}',
  'echo ${1:=a}',
  'echo ${}',
  'echo ${ echo a; }',
  "echo $'\\xff' | base64",
  'echo {-1..03}',
  'echo {a..c}',
  'a=1; ab=2; echo $a{b,c}',
  'echo ~root',
  'cd /tmp; echo ~+',
  'a=~/x:~root; echo $a',
  'echo a=~',
  'touch a b; echo @(a|b)',
  'touch a b; echo [ab] [!a] [^a] [[:alpha:]] [a-b] []a] [b-a]',
  'touch a; echo [[=a=]] [[.a.]]',
  'case a in a) echo 1;& b) echo 2;; esac',
  "p='@(a|b)'; [[ a == $p ]]; echo $?",
  '[[ ab =~ ^a ]]; echo $?',
  '[ \\( a = a \\) ]; echo $?',
  '[ \\( a = b -o a = a \\) -a b = b ]; echo $?',
  'exec 3>f; echo a >&3; cat f',
  'echo a > f; echo b 1<f; echo $?',
  'echo a >&-; echo $?',
  "f='a b'; echo x > $f; echo $?; ls",
  'echo a > {f,g}; echo $?',
  'cat <<E\na',
  'f() { echo $FUNCNAME; }; f',
  'for i in 1; do break 0; done; echo $?',
  'select a in b; do break; done',
  'coproc cat',
  "(trap 'echo a' TERM; sleep 9 & wait) & sleep 0.5; kill $!; wait",
  'for 1 in a; do echo b; done',
  'echo $LINENO',
  'echo $SECONDS',
  'false | true; echo $PIPESTATUS',
  'echo ${BASH_VERSION:+bash}',
  'echo ${BASH_SOURCE:-x} ${BASH:+y}',
  'echo ${UID:+a} ${EUID:+a} ${PPID:+a}',
  'echo $OPTIND $OSTYPE',
  'echo ${HOSTNAME:+a} ${SHLVL:+a} ${EPOCHSECONDS:+a}',
  'echo a; echo $_',
  'RANDOM=1; a=$RANDOM; RANDOM=1; [ $a = $RANDOM ]; echo $?',
  'CDPATH=/; cd tmp; pwd',
  'GLOBIGNORE=a; touch a b; echo *',
  'echo $(if)',
  'echo a\nif',
  '[[ a b ]]; echo $?',
  '[[ ]]; echo $?',
  'echo a >/dev/tcp/db/5432',
  'cat /dev/urandom',
  "cat <<E\n${u-'$a'}\nE",
]

it.each(SUPPORTED.map(([script, stdout, exitCode = 0]) => [script, stdout, exitCode] as const))(
  'runs %j as bash does',
  async (script, stdout, exitCode) => {
    const { clock, exec, warnings } = createContainer({}, 'bash')
    const process = exec(script)
    if (script.includes('sleep')) await clock.step(3000)
    expect([await process.exitCode, process.stdout(), warnings]).toEqual([exitCode, stdout, []])
  },
)

it.each(UNSUPPORTED)('warns about %j', async (script) => {
  const { clock, exec, warnings } = createContainer({}, 'bash')
  exec(script)
  await clock.step(1000)
  expect(warnings).not.toEqual([])
})

it.each([
  '{ SCRIPT; } 2>/dev/null',
  'x=$(SCRIPT) || true',
  '(SCRIPT) | cat',
  '(SCRIPT) & wait',
  "trap 'SCRIPT' EXIT",
  "if eval 'SCRIPT'; then :; fi",
  "sh -c 'SCRIPT'; true",
])('warns about unsupported syntax even if the wrapper %j hides the failure', async (context) => {
  for (const script of ['a=(1)', 'echo $((2#1))']) {
    const { exec, warnings } = createContainer()
    await exec(context.replace('SCRIPT', () => script)).exitCode
    expect(warnings).toHaveLength(1)
  }
})

it('leaves BASH_VERSION unset in sh, without a warning', async () => {
  const { exec, warnings } = createContainer()
  expect([await exec('[ -z "$BASH_VERSION" ]').exitCode, warnings]).toEqual([0, []])
})

it('treats a background job with an unsimulated command as still running', async () => {
  const { clock, exec } = createContainer()
  const { exitCode } = exec('server & sleep 1; kill -0 $!')
  await clock.step(1000)
  expect(await exitCode).toBe(0)
})

it('kills a registered command without printing an error', async () => {
  const { clock, exec } = createContainer({ commands: { server: ({ sleep }) => sleep(9000) } })
  const process = exec('server & sleep 1; kill -9 $!; wait $!')
  await clock.step(1000)
  expect([await process.exitCode, process.stderr()]).toEqual([137, ''])
})

it('runs a command whose stdin is redirected to an output', async () => {
  const { exec, warnings } = createContainer()
  const process = exec('echo a 0>&1')
  expect([await process.exitCode, process.stdout(), warnings.length]).toEqual([0, 'a\n', 1])
})

it.each(['set -u; echo $a', 'echo ${a:?}', 'echo $((1 / 0))', 'readonly a=1; a=2'])(
  'fails without a warning in %j, as a real shell does',
  async (script) => {
    const { exec, warnings } = createContainer()
    expect([await exec(script).exitCode, warnings]).toEqual([2, []])
  },
)
