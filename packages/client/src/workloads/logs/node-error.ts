/**
 * Once a kubelet has begun its response, it can report a failure only by appending the message to the log, without a
 * newline. These messages come from `ReadLogs` and `GetContainerLogs`.
 */
const NODE_ERROR =
  /(failed to create fsnotify watcher: |failed to (watch (directory|file)|[\w ]{1,30} log file|try resolving symlinks in path) "\/|failed to get parse function: |unable to retrieve container logs for \S+:\/\/)/

/** Whether a response consists of the kubelet's message that it no longer has the log. */
export function isRemovedLog(response: string): boolean {
  return /^(unable to retrieve|failed to (open|try resolving))/.test(response)
}

/** Splits a line, which includes its newline, into the container's output and the kubelet's error. */
export function splitNodeError(line: string): { readonly output: string; readonly nodeError: string | undefined } {
  const start = line.endsWith('\n') ? -1 : line.search(NODE_ERROR)
  return start < 0
    ? { output: line, nodeError: undefined }
    : { output: line.slice(0, start), nodeError: line.slice(start) }
}
