/**
 * A function that simulates an image's main process or one of the image's commands. It returns the exit code (default
 * 0). If it throws, the error goes to stderr and the exit code is 1. If the main process serves a port and returns no
 * exit code, the container runs until it is stopped. A return value that is not a number is ignored with a warning.
 */
export type ContainerFunction = (container: ContainerContext) => number | void | Promise<number | void>

/**
 * The definition of a simulated image. Without `run`, a simulated shell runs the container's command. A container with
 * `stdin: true` and no command runs `sh`.
 *
 * #### Unknown commands
 *
 * A command that is neither built in nor registered is unknown. Such a command succeeds in a Job, an init container, a
 * probe or a hook. In any other container, it runs until it is stopped. In an exec request, it exits with 127.
 *
 * These rules also apply to an unknown command inside a script, and to a script file that does not exist. `which` and
 * `command -v` do not find an unknown command.
 *
 * #### Files
 *
 * The real image's files do not exist. To let scripts such as `cd /app && npm start` work, the cluster creates a
 * missing directory when a process enters it or writes to it. Directories are created only under `/app`, `/code`,
 * `/etc`, `/home`, `/opt`, `/src`, `/srv`, `/usr` and `/var`. They are never created inside a volume, or for an image
 * that has `files` (even `{}`).
 *
 * Linux refuses to execute a script if the container's user lacks permission, or if the `#!` line ends with CRLF. It
 * also refuses a script without `#!`, unless a shell starts it. The cluster runs such a script anyway and prints a
 * warning. In strict mode, the script fails. These checks do not apply to an image's `files`.
 *
 * #### The shell
 *
 * `sh`, `bash`, `ash` and `dash` are one simulated shell. It accepts bash's syntax under all four names, so it does not
 * detect a script that needs bash but is started with `sh`.
 *
 * | Kind | Supported |
 * |---|---|
 * | Syntax | Variables, quoting, `$'...'`, globs, `{a,b}`, `{1..9}`, pipes, redirections, here-documents, here-strings, `$(...)`, `$(<file)`, `$((...))`, `[[ ]]`, conditions, loops, functions, `&`, `time` |
 * | Parameters | Defaults such as `${a:-b}`, `${#a}`, `${a#b}`, `${a%b}` and `${a:1:2}` |
 * | Builtins | `.` `break` `cd` `command` `continue` `eval` `exec` `exit` `export` `kill` (background jobs only) `local` `read` `readonly` `return` `set` `shift` `trap` `unset` `wait` |
 * | File commands | `cat` `chmod` `chown` `cp` `find` `gunzip` `gzip` `ln -s` `ls` `mkdir` `mv` `rm` `rmdir` `stat` `tar` `tee` `touch` `zcat` |
 * | Text commands | `base64` `basename` `cut` `dirname` `echo` `grep` `head` `md5sum` `printf` `sed s///` `seq` `sha256sum` `sort` `tail` `tr` `uniq` `wc` `yes` |
 * | Other commands | `date` `env` `expr` `false` `hostname` `id` `nohup` `printenv` `pwd` `sleep` `test` `timeout` `true` `uname` `uptime` `which` `whoami` |
 *
 * Commands accept their common options. `disown`, `hash -r`, `sync`, `ulimit`, `umask` and `unalias` are accepted and
 * have no effect.
 *
 * When a script reaches something that the shell does not support, the cluster prints a warning. This includes scripts
 * in exec requests. What happens next depends on the feature:
 *
 * | Feature | After the warning |
 * |---|---|
 * | Syntax such as arrays, `${a/b/c}`, `=~`, process substitution or file descriptors above 2, or an option of `read` | The script stops, and has the result of an unknown command |
 * | A command's option, or a special file such as `/dev/tcp/HOST/PORT` | The command has the result of an unknown command. If the file is in a redirection, the script stops as above |
 * | A builtin such as `declare` or `getopts` | It is an unknown command |
 * | An `ERR`, `DEBUG` or `RETURN` trap, an option of `set`, or a format of `date` or `stat` | It is ignored |
 * | A `CHLD` trap, a `TERM` trap in a subshell, or an option of `export` or `local` | It is ignored |
 * | `kill` with a signal other than `TERM` or `KILL` | It sends `TERM` |
 * | A variable that a real shell maintains, such as `LINENO` or `PIPESTATUS` | It is unset |
 * | A file under `/proc` or `/sys` | It does not exist |
 *
 * In strict mode, each of these features fails the container, probe or hook.
 *
 * After a syntax error, arithmetic that the shell cannot read, or an exceeded limit, the shell or subshell warns and exits
 * with 2. The script may handle that exit code, even in strict mode.
 *
 * The shell allows 64 nested calls, 16 MiB per word and 100,000 words per expansion. A script that never sleeps is
 * paused after every 25,000 steps. The first pause lasts 1 s, and each later one is twice as long.
 *
 * A background job outlives its shell, exec request or hook. It runs until its container exits, or until any shell in
 * the container kills it. Without `nohup`, the job also ends if the command that started it is interrupted by a client
 * disconnect or a timeout. An exec request does not wait for a job's output, and discards it once the request ends.
 *
 * A script without a `trap` ends at SIGTERM, although a real process with PID 1 would ignore that signal.
 */
export interface ImageDefinition {
  /**
   * The container's main process, which runs instead of the container's command. Without `run`, the built-in shell runs
   * that command.
   */
  readonly run?: ContainerFunction
  /** Commands for exec, probes, hooks and scripts, by name. They take precedence over built-in commands. */
  readonly commands?: Readonly<Record<string, ContainerFunction>>
  /** File contents by absolute path. */
  readonly files?: Readonly<Record<string, string | Uint8Array>>
  /** Default environment variables. */
  readonly env?: Readonly<Record<string, string>>
  /** Makes every pull fail with this message, which causes `ErrImagePull` and then `ImagePullBackOff`. */
  readonly pullError?: string
}

/**
 * Simulated images by name. `app:1` matches one tag, `app` matches every tag, and `*` matches every other image.
 *
 * The prefix `docker.io/library/` is optional. Any other prefix is part of the name, so `app` does not match
 * `ghcr.io/acme/app`. The cluster warns about such a near miss. `*` does not match the image of the cluster's own
 * kube-apiserver pod.
 */
export type Images = Readonly<Record<string, ContainerFunction | ImageDefinition>>

/**
 * The argument of a {@link ContainerFunction}. Its members can be destructured.
 *
 * #### Lifecycle
 *
 * - Init containers and sidecars start in order. Probes run on the server's clock.
 * - If a ConfigMap, Secret or key is missing, the pod reports `FailedMount` or `CreateContainerConfigError` until it
 *   exists.
 * - If the pod's `restartPolicy` allows it, a failed container restarts at once. After the next failure it waits in
 *   `CrashLoopBackOff` for 10 s, and the wait doubles up to 5 minutes.
 * - A container that exits immediately, without sleeping or waiting for I/O, never becomes ready.
 * - An `httpGet` probe calls the port's `serve` handler, and a `tcpSocket` probe needs an open port.
 * - A resize applies at once. It restarts the container if `resizePolicy` is `RestartContainer`.
 * - `RestartAllContainers` restarts only the container that exited.
 * - When a pod is deleted, it becomes unready, runs `preStop` and receives SIGTERM. Its sidecars stop after the other
 *   containers, in reverse order.
 * - If a test sets the pod's phase to `Succeeded` or `Failed`, the pod's containers stop. An exit code that the test
 *   writes to the status is kept.
 * - If a test sets the phase to `Succeeded`, a container reports exit code 0 if it was waiting or exits with 137 or 143
 *   (SIGKILL or SIGTERM). A real kubelet would report a failure. Any other exit code is kept.
 * - `control.restore()` restarts the running containers without changing their statuses.
 *
 * #### Logs, exec and attach
 *
 * The logs of a container's current and previous runs each keep their last 10 MiB or 50,000 lines. Their times come
 * from the server's clock. Over a WebSocket, their subprotocols are `binary.k8s.io` and `base64.binary.k8s.io`.
 *
 * The subprotocols of exec and attach are `channel.k8s.io`, its versions `v4` and `v5`, and the `base64` variants. From
 * v4, the exit code arrives in a Status. Only v5 can close stdin. On a terminal, Ctrl-C ends the whole session, and
 * resize messages are ignored.
 *
 * Attach sends only new output, and reports success whatever the container's exit code. Its input reaches a container
 * that has `stdin: true`. With `stdinOnce`, the container's stdin ends when the client closes it or disconnects. Without
 * `stdinOnce`, closing stdin has no effect, although containerd would end the session.
 *
 * `kubectl cp`, `copyToPod()` and `copyFromPod()` run the built-in `tar` on the container's in-memory files.
 *
 * #### Port-forward and proxy
 *
 * Port-forward and the proxy reach the ports that a container handles with `serve()` or `listen()`. Any other port
 * refuses the connection, even if the pod declares it. Port-forward accepts the v4 channel protocols of the JavaScript
 * and Python clients, and kubectl's SPDY tunnel. One channel connection forwards up to 128 ports.
 *
 * | Proxy path | Reaches | Port |
 * |---|---|---|
 * | `pods/NAME:PORT/proxy/PATH` | That pod | A number. It defaults to the pod's first declared port, or to 80 |
 * | `services/NAME:PORT/proxy/PATH` | The Service's first ready pod | A name or a number. You can omit it if the Service's port has no name |
 *
 * The proxy streams responses, keeps redirects under the proxy path, and removes the `Authorization` and
 * `Impersonate-*` headers. If the name has the prefix `https:`, the request reaches the same handler without TLS. The
 * proxy does not rewrite links in HTML, forward WebSockets or reach nodes. It accepts request bodies of up to 3 MiB.
 *
 * After an HTTP/1 client closes its side of the connection, its request is cancelled if the pod is silent for 100 ms.
 *
 * #### Rules for all streams
 *
 * - From Kubernetes 1.35, a WebSocket to `pods/exec`, `pods/attach` or `pods/portforward` needs permission for the verb
 *   `create` as well as `get`. The server applies this rule according to its `emulatedVersion`.
 * - Admission webhooks and policies review exec, attach, port-forward and proxy requests, as the operation `CONNECT`.
 * - When the server listens on a TCP port, it drops a connection if either end leaves 256 MiB unread.
 * - Resetting, restarting or closing the server ends these streams. `dropWatches()` does not.
 */
export interface ContainerContext {
  readonly pod: { readonly name: string; readonly namespace: string; readonly uid: string; readonly nodeName: string }
  /** The container's name. */
  readonly name: string
  readonly image: string
  readonly restartCount: number
  /**
   * The container's `command` followed by its `args`, with `$(VAR)` expanded. For a function registered in an image's
   * `commands`, this holds the name and arguments with which that command was called.
   */
  readonly command: readonly string[]
  /** The variables from `env`, `envFrom`, the downward API and service links. */
  readonly env: Readonly<Record<string, string>>
  readonly cwd: string
  /** The container's in-memory files, including mounted volumes. */
  readonly fs: ContainerFileSystem
  readonly stdin: ContainerInput
  readonly stdout: ContainerOutput
  readonly stderr: ContainerOutput
  readonly tty: boolean
  /**
   * Aborts when the process should stop, like SIGTERM. If the function outlasts the grace period, the container exits
   * with 137 and later output is discarded. For an exec command, the signal also aborts when the client disconnects.
   */
  readonly signal: AbortSignal
  /** Waits on the server's clock. Rejects if `signal` aborts first. If the rejection is not caught, the exit code is 143. */
  readonly sleep: (ms: number) => Promise<void>
  /** Resolves when `signal` has aborted. */
  readonly untilStopped: () => Promise<void>
  /**
   * Marks the container as ready or unready. A container is ready by default. To start unready, call `setReady(false)`
   * before the first `await`. If the container has a readiness probe, that probe must pass as well.
   */
  readonly setReady: (isReady: boolean) => void
  /** Handles HTTP on a port, for probes, proxies and port forwarding. */
  readonly serve: (port: number, handler: ContainerRequestHandler) => void
  /** Handles raw TCP connections on a port. */
  readonly listen: (port: number, handler: ContainerSocketHandler) => void
  /** Runs a built-in or registered command with this process's stdio, and returns its exit code. */
  readonly exec: (command: readonly string[]) => Promise<number>
}

export type ContainerRequestHandler = (request: Request) => Response | Promise<Response>

export type ContainerSocketHandler = (socket: {
  readonly readable: ReadableStream<Uint8Array>
  readonly writable: WritableStream<Uint8Array>
}) => void | Promise<void>

export interface ContainerInput extends AsyncIterable<Uint8Array> {
  /** Returns the next line without its newline, or `undefined` at the end of the input. */
  readLine(): Promise<string | undefined>
  /** Reads the rest of the input as text. */
  text(): Promise<string>
  /** Reads the rest of the input as bytes. */
  bytes(): Promise<Uint8Array>
}

/**
 * A container's stdout or stderr. Output goes to the container's log and to attached clients. An exec command's output
 * goes only to its client.
 */
export interface ContainerOutput {
  write(data: string | Uint8Array): void
}

/**
 * A container's in-memory file system. Relative paths start at the working directory. Errors have a POSIX `code`, such
 * as `ENOENT`.
 *
 * Projected files, such as those of a ConfigMap, update at once unless they are mounted with `subPath`. The files of an
 * `emptyDir` last as long as the pod. The files of a PVC last as long as its PersistentVolume, and the files of a
 * `hostPath` as long as the node.
 *
 * A volume, root file system or pipe holds at most 256 MiB.
 */
export interface ContainerFileSystem {
  exists(path: string): boolean
  readText(path: string): string
  readFile(path: string): Uint8Array
  writeFile(path: string, data: string | Uint8Array): void
  appendFile(path: string, data: string | Uint8Array): void
  /** The sorted names in a directory. */
  readdir(path: string): string[]
  /** Creates a directory and its parents. */
  mkdir(path: string): void
  /** Removes a file, or a directory with its contents. */
  remove(path: string): void
}

/** Options of `cluster.crashContainer()`. */
export interface CrashOptions {
  /** The pod's namespace. Default: `default`. */
  readonly namespace?: string
  /** The name of the container to crash. Default: the pod's first container. */
  readonly container?: string
  /** The container's exit code. Default: 137 if `reason` is `OOMKilled`, otherwise 1. */
  readonly exitCode?: number
  /** The reason of the terminated state. Default `Error`, or `Completed` for exit code 0. */
  readonly reason?: string
}
