import { type Command, InvalidArgumentError, Option } from 'commander'
import { CLUSTER_MODES, MAX_NODES, type ClusterDelays, type ClusterOptions } from '../cluster/options.ts'
import { several, wholeNumber } from './flag-values.ts'
import { loadImages } from './images-flag.ts'

/** The flags of the simulated cluster. */
export interface ClusterFlags extends Pick<ClusterOptions, 'delays' | 'maxPods'> {
  readonly cluster?: boolean
  readonly clusterMode?: ClusterOptions['mode']
  readonly nodes?: number
  readonly images?: string
}

export function addClusterFlags(command: Command): void {
  command.option('--cluster', 'Simulate nodes, a scheduler and controllers, so that pods run')
  for (const option of [
    clusterFlag('--nodes <n>', 'Number of simulated nodes (default: 1)').argParser(wholeNumber(0, MAX_NODES)),
    clusterFlag('--images <module>', 'Module whose default export maps images to functions'),
    clusterFlag('--delays <delays>', '"realistic", or changes to it in ms: seed=7,start=500-2000').argParser(
      parseDelays,
    ),
    clusterFlag(
      '--cluster-mode <mode>',
      'Guess the result of unknown commands (default), fail them, or skip all',
    ).choices(CLUSTER_MODES),
    clusterFlag(
      '--max-pods <n>',
      'Pod count at which controllers create no more (default: as many as fit in the heap)',
    ).argParser(wholeNumber(1, 2 ** 31 - 1)),
  ]) {
    command.addOption(option)
  }
}

export async function readClusterFlags(flags: ClusterFlags): Promise<ClusterOptions | false> {
  const { cluster, nodes = 1, images, delays, clusterMode: mode, maxPods } = flags
  if (!cluster) return false
  return {
    nodes,
    images: await loadImages(images),
    ...(delays && { delays }),
    ...(mode && { mode }),
    ...(maxPods && { maxPods }),
  }
}

function clusterFlag(flag: string, description: string): Option {
  return new Option(flag, `${description}; implies --cluster`).implies({ cluster: true })
}

/** Parses `--delays`, such as `seed=7,start=500-2000`. The server validates the names and ranges later. */
function parseDelays(text: string, before: ClusterDelays = {}): ClusterDelays {
  const changes = several(text)
    .filter((part) => part !== 'realistic')
    .map((part) => {
      const [, name, min, max] = /^(\w+)=(\d+)(?:-(\d+))?$/.exec(part) ?? []
      if (!name) throw new InvalidArgumentError(`Expected realistic, name=ms or name=min-max, got ${part}.`)
      return [name, max === undefined ? Number(min) : [Number(min), Number(max)]] as const
    })
  return { ...before, ...Object.fromEntries(changes) }
}
