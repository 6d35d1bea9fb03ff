/** The operators of the disaster demo. They use only `rookery-node` commands, as docs/when-things-go-wrong.md has them. */
import { join } from 'node:path'
import { fetchNodeStatus } from '../cluster/node-status.js'
import { runOperatorCommand } from './operator.js'
import type { StoryOptions } from './run-story.js'
import { pollUntil } from './waiting.js'

type JsonObject = Readonly<Record<string, unknown>>

export class DisasterOperators {
  readonly #options: StoryOptions
  #files = 0

  constructor(options: StoryOptions) {
    this.#options = options
  }

  run(node: string, ...argv: readonly string[]): Promise<JsonObject> {
    const { cluster, interrupted } = this.#options
    return runOperatorCommand(cluster.paths.node(node), argv, interrupted)
  }

  /** Returns a path for a file that the operators send to each other. */
  newFile(ending: string): string {
    this.#files += 1
    return join(this.#options.directory, `${this.#files}.${ending}`)
  }

  /** Waits until the status of each of these nodes satisfies `condition`. */
  async waitForStatus(
    nodes: readonly string[],
    what: string,
    condition: (status: JsonObject) => boolean,
  ): Promise<void> {
    for (const node of nodes) {
      let status: JsonObject | undefined
      await pollUntil(`${node}: ${what}`, async () => {
        status = await fetchNodeStatus(this.#options.cluster.paths.node(node))
        return status !== undefined && condition(status)
      }).catch((error: unknown) => {
        const { summary = 'It does not answer.', peers = [] } = status ?? {}
        this.#options.narrator.tell(node, `${summary} Peers: ${JSON.stringify(peers)}`)
        throw error
      })
    }
  }

  /** Has the first node propose a change. The others approve it by its id, once it has reached them. */
  async decide([first = '', ...others]: readonly string[], ...change: string[]): Promise<void> {
    const { id } = await this.run(first, 'propose', ...change)
    for (const node of others) {
      await pollUntil(`the proposal reaches ${node}`, async () => {
        const { proposals } = await this.run(node, 'proposals')
        return (proposals as readonly JsonObject[]).some((proposal) => proposal.id === id)
      })
      await this.run(node, 'approve', String(id))
    }
  }

  /**
   * Runs one step of `recover` on each node. A node is stopped only for its own step, so the others go on serving users.
   * @param ending the ending of the file that the step writes, if it writes one
   * @returns the files that were written
   */
  async recoverInTurn(
    nodes: readonly string[],
    step: readonly string[],
    ending?: string,
  ): Promise<readonly string[]> {
    const { cluster } = this.#options
    const files: string[] = []
    for (const node of nodes) {
      const out = ending === undefined ? [] : [this.newFile(ending)]
      await cluster.node(node).stop()
      await this.run(node, 'recover', ...step, ...out.flatMap((file) => ['--out', file]))
      await cluster.startNode(node)
      files.push(...out)
    }
    return files
  }
}
