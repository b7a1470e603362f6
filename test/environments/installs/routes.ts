// The installation routes of docs/install.md.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runEtcd } from '../../../packages/core/src/storage/etcd/run-etcd.ts'
import { externalTool } from '../../../scripts/external-tool.ts'
import { ROOT } from '../../../scripts/packaging/workspace.ts'
import type { Project } from './project.ts'

export interface Sources {
  readonly gitUrl: string
  readonly tarballs: readonly string[]
}

interface Route {
  readonly name: string
  /** Runs on Node 20 instead of the repository's Node. */
  readonly oldestNode?: boolean
  readonly verify: (project: Project, sources: Sources) => void | Promise<void>
}

const PNPM_ADD = ['-y', 'pnpm@12.21.0', 'add', '--allow-build=protobufjs']
const TSC = join(ROOT, 'node_modules/typescript/bin/tsc')
const TSC_FLAGS = ['--noEmit', '--strict', '--skipLibCheck', '--module', 'nodenext']

/** Arguments of `freshread` that start a server and run stale-read.js against it. */
function staleRead(scope: '@freshread' | 'freshread', ...flags: readonly string[]): string[] {
  return ['run', ...flags, '--', 'node', 'stale-read.js', scope]
}

/** Generates types from a CRD and compiles a program that depends on them, as ESM and as CommonJS. */
function verifyInference(project: Project, scope: '@freshread' | 'freshread'): void {
  const program = readFileSync(join(project.directory, 'inference.ts'), 'utf8').replaceAll('@freshread', scope)
  for (const extension of ['mts', 'cts']) {
    writeFileSync(join(project.directory, `inference.${extension}`), program)
    project.run('freshread', 'types', join(ROOT, 'examples/controller/website.yaml'), '-o', `crds.${extension}`)
    project.run('node', TSC, ...TSC_FLAGS, `crds.${extension}`, `inference.${extension}`)
  }
}

function verifyRootPackage(project: Project): void {
  project.run('freshread', ...staleRead('freshread'))
  project.run('node', 'entry-points.js')
  project.run('node', TSC, ...TSC_FLAGS, 'entry-points.ts', 'types.ts')
  verifyInference(project, 'freshread')
}

async function verifyEtcd(project: Project): Promise<void> {
  const binary = externalTool('etcd')
  if (binary === undefined) return
  const etcd = await runEtcd(binary)
  try {
    project.run('freshread', ...staleRead('@freshread', '--etcd', etcd.endpoint))
  } finally {
    await etcd.stop()
  }
}

function besidePeers(peers: readonly string[], check: readonly [command: string, ...args: string[]]): Route {
  return {
    name: `peers: ${peers.join(', ')}`,
    verify(project, { tarballs }) {
      project.run('npm', 'install', '--save-exact', '--ignore-scripts', ...peers)
      project.run('npm', 'install', ...tarballs)
      project.run('freshread', ...staleRead('@freshread'))
      project.run(...check)
    },
  }
}

export const routes: readonly Route[] = [
  {
    name: 'tarballs with npm',
    oldestNode: true,
    async verify(project, { tarballs }) {
      project.run('npm', 'install', ...tarballs)
      project.run('freshread', ...staleRead('@freshread'))
      verifyInference(project, '@freshread')
      await verifyEtcd(project)
    },
  },
  {
    name: 'tarballs with pnpm',
    verify(project, { tarballs }) {
      project.run('npx', ...PNPM_ADD, ...tarballs)
      verifyInference(project, '@freshread')
      project.run('freshread', ...staleRead('@freshread'))
    },
  },
  {
    name: 'git with npm',
    oldestNode: true,
    verify(project, { gitUrl }) {
      project.run('npm', 'install', gitUrl)
      verifyRootPackage(project)
    },
  },
  {
    name: 'git with pnpm',
    verify(project, { gitUrl }) {
      project.run('npx', ...PNPM_ADD, `--allow-build=freshread@${gitUrl}`, gitUrl)
      verifyRootPackage(project)
    },
  },
  {
    name: 'git with npx',
    oldestNode: true,
    verify(project, { gitUrl, tarballs }) {
      // Only the client is installed, so the server can only come from the git URL.
      project.run('npm', 'install', ...tarballs.filter((file) => file.endsWith('client.tgz')))
      project.run('npx', '-y', gitUrl, ...staleRead('@freshread'))
    },
  },
  besidePeers(['@kubernetes/client-node@1.4.0', 'axios@0.27.2', 'msw@2.0.0'], ['node', 'msw-2.js']),
  besidePeers(
    ['@kubernetes/client-node@0.22.3', '@tanstack/query-core@4.36.1', 'msw@1.3.5', 'vitest@0.31.4'],
    ['vitest', 'run'],
  ),
]
