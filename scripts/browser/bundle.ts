import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

/** Bundles a script from the sources, as an application's bundler would. Fails if it imports one of Node's modules. */
export async function bundle(file: URL): Promise<string> {
  const result = await build({
    entryPoints: [fileURLToPath(file)],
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
