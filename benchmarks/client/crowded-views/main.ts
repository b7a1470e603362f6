// Measures views and controllers with many callers under a lagging or frozen cache, with the three flags and the date.
//   node --conditions=@freshread/source benchmarks/client/crowded-views/main.ts [--real] [--only PATTERN]
// --real uses kube-apiserver (`pnpm oracle build`, on ORACLE_PORT) for the scenes with a frozen cache.
import { FreshReadSession, KubeCache, KubeClient, type SessionOptions } from '@freshread/client'
import { readOptions } from '../../../scripts/options.ts'
import type { Cluster } from '../../../test/consistency/crowds/cluster.ts'
import { MockCluster } from '../../../test/consistency/crowds/mock-cluster.ts'
import { FEW, configMaps, mapsOf } from '../../../test/consistency/crowds/place.ts'
import { RECOMMENDED, THREE_FLAGS } from '../../../test/consistency/wiring/recommended.ts'
import { realCluster } from './real-cluster.ts'
import { CPU_SCENES, FREEZE_SCENES, type Scene } from './scenes.ts'

const { values } = readOptions({ options: { real: { type: 'boolean' }, only: { type: 'string', default: '' } } })

const rows = values.real
  ? await compare(realCluster(), FREEZE_SCENES)
  : await compare(new MockCluster(), { ...CPU_SCENES, ...FREEZE_SCENES })
if (Object.keys(rows).length === 0) throw new Error(`--only ${values.only} matches no scene`)
console.table(rows)

async function compare<Server extends Cluster>(
  cluster: Server,
  scenes: Record<string, Scene<Server>>,
): Promise<Record<string, object>> {
  const figures: Record<string, object> = {}
  try {
    for (const [title, scene] of Object.entries(scenes)) {
      if (!new RegExp(values.only).test(title)) continue
      // Warm up the compiler.
      if (title in CPU_SCENES) await play(cluster, scene, THREE_FLAGS)
      figures[title] = {
        'three flags': await play(cluster, scene, THREE_FLAGS),
        'the date': await play(cluster, scene, RECOMMENDED),
      }
    }
  } finally {
    await cluster.close()
  }
  return figures
}

function play<Server extends Cluster>(cluster: Server, scene: Scene<Server>, options: SessionOptions): Promise<string> {
  return cluster.run(async () => {
    const session = new FreshReadSession({ ...options, clock: cluster.clock, warn() {} })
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
