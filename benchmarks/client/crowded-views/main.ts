// Measures views and controllers with many callers under a lagging or frozen cache.
//   node --conditions=@freshread/source benchmarks/client/crowded-views/main.ts [--real] [--only PATTERN]
// --real uses kube-apiserver (`pnpm oracle build`, on ORACLE_PORT) for the scenes with a frozen cache.
import { FreshReadSession, KubeCache, KubeClient } from '@freshread/client'
import { readOptions } from '../../../scripts/options.ts'
import type { Cluster } from '../../../test/consistency/crowds/cluster.ts'
import { MockCluster } from '../../../test/consistency/crowds/mock-cluster.ts'
import { FEW, configMaps, mapsOf } from '../../../test/consistency/crowds/place.ts'
import { realCluster } from './real-cluster.ts'
import { CPU_SCENES, FREEZE_SCENES, type Scene } from './scenes.ts'

const { values } = readOptions({ options: { real: { type: 'boolean' }, only: { type: 'string', default: '' } } })

const rows = values.real
  ? await measure(realCluster(), FREEZE_SCENES)
  : await measure(new MockCluster(), { ...CPU_SCENES, ...FREEZE_SCENES })
if (Object.keys(rows).length === 0) throw new Error(`--only ${values.only} matches no scene`)
console.table(rows)

async function measure<Server extends Cluster>(
  cluster: Server,
  scenes: Record<string, Scene<Server>>,
): Promise<Record<string, string>> {
  const figures: Record<string, string> = {}
  try {
    for (const [title, scene] of Object.entries(scenes)) {
      if (!new RegExp(values.only).test(title)) continue
      // Warm up the compiler.
      if (title in CPU_SCENES) await play(cluster, scene)
      figures[title] = await play(cluster, scene)
    }
  } finally {
    await cluster.close()
  }
  return figures
}

function play<Server extends Cluster>(cluster: Server, scene: Scene<Server>): Promise<string> {
  return cluster.run(async () => {
    const session = new FreshReadSession({ clock: cluster.clock, warn() {} })
    const kube = new KubeClient({ ...cluster.connection, session })
    const cache = new KubeCache()
    try {
      await Promise.all(configMaps(FEW).map((map) => mapsOf(kube).create(map)))
      return await scene({ cluster, kube, cache })
    } finally {
      await cache.close()
      await kube.close()
    }
  })
}
