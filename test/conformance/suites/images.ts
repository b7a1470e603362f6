// The programs and files that some public test suites need beyond `--preset kind`; see README.md.
import type { ContainerFunction, Images } from '@freshread/mock-server'

/** `nc -l -p PORT`, which sends its input to every client. */
const nc: ContainerFunction = async ({ command, listen, stdin, untilStopped }) => {
  const input = new Blob([await stdin.text()])
  listen(Number(command.at(-1)), ({ writable }) => input.stream().pipeTo(writable))
  await untilStopped()
}

/** An echo server on each port among the arguments. */
const echoServer: ContainerFunction = ({ command, listen }) => {
  for (const port of command.map(Number).filter(Number.isInteger)) {
    listen(port, ({ readable, writable }) => readable.pipeTo(writable))
  }
}

const images: Images = {
  busybox: { commands: { nc } },
  python: echoServer,
  alpine: { files: { '/etc/os-release': 'ID=alpine\n' } },
  'ghcr.io/actions/actions-runner': { files: { '/home/runner/externals/node20/bin/node': '' } },
}

export default images
