// Stand-ins for the programs that public test suites run in their pods; see README.md.
import type { ContainerFunction, Images } from '@freshread/mock-server'

const WEB_ROOT = '/usr/share/nginx/html'

/** Serves static files, unless the pod overrides the command. */
const nginx: ContainerFunction = async ({ command, exec, fs, serve, stdout }) => {
  if (command.length > 0) return exec(command)
  stdout.write('nginx: ready for connections\n')
  return serve(80, (request) => {
    const path = WEB_ROOT + new URL(request.url).pathname.replace(/\/$/, '/index.html')
    return fs.exists(path) ? new Response(fs.readFile(path).slice()) : new Response('Not Found', { status: 404 })
  })
}

/** `dd of=FILE bs=4M count=10`, which writes zeros whatever the input. */
const dd: ContainerFunction = ({ command, fs }) => {
  const { of, bs = '512', count = '1' } = Object.fromEntries(command.map((operand) => operand.split('=')))
  fs.writeFile(of, new Uint8Array(Number.parseInt(bs) * (bs.endsWith('M') ? 2 ** 20 : 1) * Number(count)))
}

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
  nginx: { run: nginx, commands: { dd }, files: { [`${WEB_ROOT}/index.html`]: '<h1>Welcome to nginx!</h1>\n' } },
  busybox: { commands: { nc } },
  python: echoServer,
  alpine: { files: { '/etc/os-release': 'ID=alpine\n' } },
  'ghcr.io/actions/actions-runner': { files: { '/home/runner/externals/node20/bin/node': '' } },
}

export default images
