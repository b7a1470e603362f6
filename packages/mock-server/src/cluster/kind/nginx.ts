import type { ContainerFunction, ImageDefinition } from '../kubelet/container-api.ts'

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

/** A stand-in for the `nginx` image. */
export const NGINX: ImageDefinition = {
  run: nginx,
  files: { [`${WEB_ROOT}/index.html`]: '<h1>Welcome to nginx!</h1>\n' },
}
