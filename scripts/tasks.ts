// The tasks of the grouped scripts in package.json. `pnpm check layers` runs `groups.check.tasks.layers`.

/** A command line. It is split at spaces and runs without a shell. */
type Command = string

export interface Task {
  readonly purpose: string
  /** The commands run in order. The last one receives the caller's arguments. */
  readonly commands: readonly Command[]
  /** The task reads the built packages. */
  readonly needsBuild?: boolean
}

export interface Group {
  readonly tasks: Readonly<Record<string, Task>>
  /** Named lists of tasks. A list's tasks share one build. The `default` list runs if the caller names no task. */
  readonly sets?: Readonly<Record<string, readonly string[]>>
}

/** Runs a program against the packages' sources instead of their builds. */
const SOURCE = 'node --conditions=@freshread/source'

const task = (purpose: string, ...commands: Command[]): Task => ({ purpose, commands })
const afterBuild = (purpose: string, ...commands: Command[]): Task => ({ purpose, commands, needsBuild: true })
/** Installs a tool that has its own lockfile, which keeps the tool out of the workspace's install. */
const install = (folder: string): Command => `pnpm --dir ${folder} install --frozen-lockfile`

/** Runs a program in `benchmarks/`. Some of them measure the heap, and so need the garbage collector. */
const benchmark = (program: string): Command => `${SOURCE} --expose-gc benchmarks/${program}`

const RESTARTS =
  'kill,nginx,hang-haproxy-tcp,hang-haproxy-http,hang-round-robin,etcd,webhook,in-flight-nginx,in-flight-haproxy-tcp,long-outage'
const API = 'test/compatibility/api'
const QUICK = ['format', 'layers', 'manifests', 'lint', 'types', 'unused']
const BUILT = ['api', 'size', 'packages']

export const groups: Readonly<Record<string, Group>> = {
  check: {
    sets: {
      default: [...QUICK, ...BUILT, 'releases'],
      quick: QUICK,
      built: BUILT,
    },
    tasks: {
      format: task('Formatting', 'oxfmt --check'),
      layers: task('Imports go down the layers', 'node scripts/check/layers.ts'),
      manifests: task('The generated fields of each package.json', 'node scripts/generate/manifests.ts --check'),
      lint: task('Lint rules', 'oxlint --deny-warnings'),
      types: task('Types', 'node scripts/check/types.ts'),
      unused: task('Unused files, exports and dependencies', 'knip'),
      api: afterBuild('The API reports', install(API), `pnpm --dir ${API} check`),
      size: afterBuild(
        'Bundle sizes, with two bundlers',
        'node scripts/check/bundles.ts',
        'node scripts/check/browser-download.ts',
        'size-limit',
      ),
      packages: afterBuild('The contents and types of the tarballs', 'node scripts/check/packages.ts'),
      audit: afterBuild('Known vulnerabilities in what users install', 'node scripts/check/audit.ts'),
      releases: afterBuild("The last release's examples and samples", 'node test/compatibility/samples/main.ts'),
      installs: afterBuild('Each documented install route', 'node test/environments/installs/main.ts'),
      pages: afterBuild('React and Playwright at both ends of their ranges', 'node test/environments/pages/main.ts'),
      next: afterBuild('The Next.js example, as two replicas', 'node test/environments/next/main.ts'),
      recipes: afterBuild('Other test runners and runtimes', `${SOURCE} test/environments/recipes/main.ts`),
    },
  },
  suite: {
    tasks: {
      cluster: task('The simulated cluster against recordings', `${SOURCE} test/conformance/cluster/replay.ts`),
      helm: task('The simulated cluster with Helm', `${SOURCE} test/conformance/suites/helm.ts`),
      kubeconfig: afterBuild('connect() against kubectl', 'node packages/client/test/kubeconfig/main.ts'),
      bounds: task('The CPU and heap of pathological requests', `${SOURCE} test/conformance/bounds/cli.ts`),
      differential: task('Generated objects against a real server', `${SOURCE} test/conformance/differential/cli.ts`),
      deploy: task('Deployments against kubectl, on real servers', `${SOURCE} test/consistency/deploy/cli.ts`),
      'real-client': task('*.real.test.ts against a real server', `${SOURCE} test/conformance/oracle/client-suite.ts`),
      'real-node': task(
        'Logs, exec and waits against a real server and a stand-in node',
        'env FRESHREAD_REAL_NODE=1 vitest run --no-file-parallelism real-node',
      ),
      sessions: task("The client's guarantees under random faults", `${SOURCE} test/consistency/sessions/cli.ts`),
      stalls: task('Reads with and without a session under lag', `${SOURCE} test/consistency/stalls/cli.ts`),
      restarts: task('Reads and writes through outages', `${SOURCE} test/consistency/restarts/cli.ts`),
      'mixed-faults': task('Calls under overlapping faults', `${SOURCE} test/consistency/mixed-faults/cli.ts`),
      'cached-reads': task("The cache's guarantees and cost rules", `${SOURCE} test/consistency/cache/cli.ts`),
      stress: task("The server's consistency under load", `${SOURCE} test/consistency/stress/cli.ts`),
      leaks: afterBuild(
        'The memory, sockets and timers of long-lived objects',
        `${SOURCE} test/consistency/leaks/cli.ts`,
      ),
      crowds: task('The cost of thousands of waiting callers', `${SOURCE} --expose-gc test/consistency/crowds/cli.ts`),
      operator: afterBuild('Real operator processes under faults', `${SOURCE} test/consistency/operator/cli.ts`),
      cronjob: task(
        'The CronJob example and its webhooks on a real server',
        `${SOURCE} test/consistency/cronjob/cli.ts`,
      ),
      upgrades: task('The upgrade guide on a real server, under writes', `${SOURCE} test/consistency/upgrades/cli.ts`),
      'operator-bugs': task('The seeded bugs that explore() finds', `${SOURCE} benchmarks/operator-bugs/main.ts`),
      'correct-programs': task(
        'explore() passes correct programs',
        `${SOURCE} test/consistency/correct-programs/cli.ts`,
      ),
      mutation: task(
        'Stryker on a sample of mutants',
        install('test/mutation'),
        'tsc -p test/mutation',
        'node test/mutation/main.ts',
      ),
    },
  },
  bench: {
    tasks: {
      alternatives: afterBuild('Other JavaScript clients', benchmark('client/alternatives/main.ts')),
      restarts: task(
        'Calls through restarts and hangs',
        `${SOURCE} test/consistency/restarts/cli.ts --real --runs 3 --only ${RESTARTS}`,
      ),
      bursts: task('500 creates at once', benchmark('client/burst/main.ts')),
      deploys: task('Overlapping deploys, with and without a queue', benchmark('client/deploys.ts')),
      requests: task(
        'The CPU time of a GET and of a list',
        benchmark('client/request/main.ts --only get,list --library axios'),
        benchmark('client/request/main.ts --only get,list --library fetch'),
        benchmark('client/request/main.ts --only get,list --ca-file'),
      ),
      pins: task('What a pin saves', benchmark('client/pin/main.ts')),
      pollers: task('Pollers during a stall', benchmark('client/stall/pollers.ts')),
      lag: task('A controller and a view under lag', benchmark('client/stall/lag.ts')),
      replicas: task('One stalled replica', benchmark('client/stall/replicas.ts')),
      operators: afterBuild(
        'An operator, against controller-runtime',
        benchmark('client/operator/main.ts --rounds 3 --patterns named'),
      ),
      'large-cluster': task(
        'The memory of 50,000 pods',
        benchmark('client/large-cluster/main.ts --objects 50000 --clients view,observed-view,informer,client-go'),
      ),
      'mock-server': afterBuild(
        'The mock server, against kube-apiserver',
        benchmark('compare/main.ts --only list,get,patch,apply,custom,watch'),
      ),
      'mock-scaling': task(
        'The mock server with many objects',
        benchmark('mock-server/growth.ts --objects 1000,100000 --watchers 1000'),
      ),
      'mock-fixture': afterBuild('The vitest fixture, against plain MSW', 'node benchmarks/mock-server/fixture.ts'),
      'mock-cluster': afterBuild('The simulated cluster, against webernetes', 'node benchmarks/cluster/main.ts'),
    },
  },
  generate: {
    tasks: {
      api: afterBuild('The API reports', install(API), `pnpm --dir ${API} start --update`),
      guides: task("The guides' copies of example files", 'node scripts/generate/guides.ts'),
      manifests: task(
        'The generated fields of each package.json, and the lockfile',
        'node scripts/generate/manifests.ts',
        'oxfmt package.json packages/*/package.json',
        'pnpm install --no-frozen-lockfile',
      ),
      types: task('The types and embeddable schemas of the built-in kinds', `${SOURCE} scripts/generate/types.ts`),
    },
  },
  site: {
    tasks: {
      build: task(
        'Builds the manual into docs/dist, and fails on a dead link',
        install('docs'),
        'pnpm --dir docs run build',
        'node packages/page/build.ts site --out docs/dist/playground',
      ),
      dev: task('Serves the manual', install('docs'), 'pnpm --dir docs run reference', 'pnpm --dir docs run dev'),
    },
  },
}
