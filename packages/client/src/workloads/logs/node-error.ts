/**
 * Once a kubelet has begun its response, it can report a failure only by appending the message to the log, without a
 * newline. These messages come from `ReadLogs` and `GetContainerLogs`.
 */
const NODE_ERROR =
  /(?<removed>unable to retrieve container logs for \S+:\/\/|failed to try resolving symlinks in path "\/)|failed to (create fsnotify watcher: |get parse function: |(watch (directory|file)|[\w ]{1,30} log file) "\/)/

/** Whether a kubelet error means that the log exists but is unreadable, rather than removed. */
export function isUnreadableLog(message: string): boolean {
  const match = NODE_ERROR.exec(message)
  return match !== null && !match.groups?.['removed']
}

/** Splits a line, which includes its newline, into the container's output and the kubelet's error. */
export function splitNodeError(line: string): { readonly output: string; readonly nodeError: string | undefined } {
  const start = line.endsWith('\n') ? -1 : line.search(NODE_ERROR)
  return start < 0
    ? { output: line, nodeError: undefined }
    : { output: line.slice(0, start), nodeError: line.slice(start) }
}
