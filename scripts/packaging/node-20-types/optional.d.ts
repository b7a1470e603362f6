// The APIs of later Node versions that the packages use only if they exist.
import type { Transform } from 'node:stream'

declare module 'module' {
  const enableCompileCache: (() => unknown) | undefined
}

declare module 'tls' {
  const getCACertificates: ((type: 'system') => string[]) | undefined
}

declare module 'zlib' {
  // Not `| undefined`, because the test for it does not narrow the type in the callback that uses it.
  function createZstdDecompress(options: ZlibOptions): Transform
  namespace constants {
    const ZSTD_e_flush: number
  }
}

declare global {
  namespace NodeJS {
    interface ProcessFeatures {
      readonly typescript?: unknown
    }
  }
}
