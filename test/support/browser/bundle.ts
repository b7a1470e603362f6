import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

/** Bundles a script from the sources, as an application's bundler would. Fails if it imports one of Node's modules. */
export async function bundle(file: URL, alias: Record<string, string> = {}): Promise<string> {
  const result = await build({
    entryPoints: [fileURLToPath(file)],
    // esbuild resolves an alias from the working directory.
    absWorkingDir: fileURLToPath(new URL('.', file)),
    alias,
    bundle: true,
    write: false,
    format: 'iife',
    platform: 'browser',
    jsx: 'automatic',
    conditions: ['@freshread/source', 'browser'],
    define: { 'process.env.NODE_ENV': '"production"' },
  })
  return result.outputFiles[0]!.text
}
