const DESCRIPTIONS = {
  EADDRINUSE: 'Address already in use',
  EBUSY: 'Device or resource busy',
  EEXIST: 'File exists',
  EISDIR: 'Is a directory',
  ELOOP: 'Too many levels of symbolic links',
  ENAMETOOLONG: 'File name too long',
  ENOENT: 'No such file or directory',
  ENOSPC: 'No space left on device',
  ENOTDIR: 'Not a directory',
  ENOTEMPTY: 'Directory not empty',
  EPIPE: 'Broken pipe',
  EROFS: 'Read-only file system',
} as const

/** A POSIX error inside a container. */
export class SystemError extends Error {
  readonly code: keyof typeof DESCRIPTIONS

  constructor(code: keyof typeof DESCRIPTIONS, subject: string) {
    super(`${subject}: ${DESCRIPTIONS[code]}`)
    this.code = code
  }
}
