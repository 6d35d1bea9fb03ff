/**
 * Runs the cluster of docker-compose.cluster.yml as its own Compose project, apart from anything else on the engine.
 */
import { fileURLToPath } from 'node:url'
import { repositoryFile } from '../support/vectors.js'
import { type Outcome, type RunOptions, run, runOrThrow, until } from './commands.js'

export interface NodeStatus {
  readonly federationId: string
  readonly names: number
  readonly namesRoot?: string
}

export interface ClusterOptions {
  readonly project: string
  readonly environment: Readonly<Record<string, string>>
}

export type Cluster = ReturnType<typeof clusterOf>

export function clusterOf({ project, environment }: ClusterOptions) {
  const file = fileURLToPath(repositoryFile('docker-compose.cluster.yml'))
  const network = `${project}_default`
  const withProject = ['compose', '--ansi', 'never', '-f', file, '-p', project]

  const compose = (args: readonly string[], options: RunOptions = {}): Promise<Outcome> =>
    runOrThrow('docker', [...withProject, ...args], {
      ...options,
      environment: { ...environment, ...options.environment },
    })

  const containerOf = async (service: string): Promise<string> =>
    (await compose(['ps', '-a', '-q', service])).stdout.trim()

  const inspect = async (service: string, format: string): Promise<string> => {
    const container = await containerOf(service)
    return (await runOrThrow('docker', ['inspect', '-f', format, container])).stdout.trim()
  }

  const health = (service: string) => inspect(service, '{{.State.Health.Status}}')

  const status = async (node: string): Promise<NodeStatus> => {
    const asked = await compose(['exec', '-T', node, 'rookery-node', 'status', '--json'])
    return JSON.parse(asked.stdout)
  }

  return {
    compose,
    inspect,
    health,
    status,

    untilHealth: (service: string, wanted: 'healthy' | 'unhealthy') =>
      until(
        `${service} ${wanted}`,
        () => health(service),
        (now) => now === wanted,
      ),

    /**
     * Waits until a node has the same names as another, by their count and their names root, which must be available.
     */
    untilCaughtUp: (node: string, other: string) =>
      until(
        `${node} as ${other}`,
        async () => ({ node: await status(node), other: await status(other) }),
        ({ node, other }) =>
          node.names === other.names &&
          node.namesRoot !== undefined &&
          node.namesRoot === other.namesRoot,
      ),

    disconnect: async (service: string) =>
      runOrThrow('docker', ['network', 'disconnect', network, await containerOf(service)]),

    /** Reconnects a container. Containers find each other by service name, so its alias has to be set again. */
    connect: async (service: string) => {
      const container = await containerOf(service)
      await runOrThrow('docker', ['network', 'connect', '--alias', service, network, container])
    },

    /** Takes the cluster down. The client's profile has to be named, or else its volume remains. */
    down: (...args: string[]) =>
      runOrThrow('docker', [...withProject, '--profile', 'client', 'down', ...args], {
        environment,
      }),

    /** Returns the containers, volumes and networks of this project that still exist. */
    leftovers: async (): Promise<string[]> => {
      const filter = ['--filter', `label=com.docker.compose.project=${project}`]
      const lists = [
        ['ps', '--all', '--quiet', ...filter],
        ['volume', 'ls', '--quiet', ...filter],
        ['network', 'ls', '--quiet', ...filter],
      ]
      const found = await Promise.all(lists.map((args) => run('docker', args)))
      return found.flatMap(({ said }) => said.split('\n')).filter((line) => line !== '')
    },
  }
}
