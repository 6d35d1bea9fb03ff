/** Times a user's commands while one home node is down. A command that needs no home node must not wait for one. */
import { join } from 'node:path'
import { Cluster } from '../cluster/cluster.js'
import {
  type CommandLineUser,
  initCommandLineUser,
  registeredHomeNodesOf,
} from '../people/newcomer.js'
import { createResultRow, type Row } from './measure.js'
import { createTemporaryFolder } from './temporary-folder.js'

const members = 4
const secondsMax = 10

export async function benchOutage(): Promise<Row[]> {
  const folder = createTemporaryFolder()
  const cluster = await Cluster.open({
    directory: join(folder.path, 'c'),
    wishes: { members },
    founding: {},
    meanDelayMs: 0,
    signal: new AbortController().signal,
    onEvent: () => {},
  })
  try {
    await cluster.startAll()
    const { invite = '', apiUrls: apiUrl } = cluster
    const registerUser = async (name: string) => {
      const newcomer = await initCommandLineUser({
        name,
        invite,
        apiUrl,
        folder: join(folder.path, name),
      })
      return { newcomer, homes: registeredHomeNodesOf(await newcomer.expect(0, 'register', name)) }
    }
    const [ann, jon, eve] = [
      await registerUser('ann'),
      await registerUser('jon'),
      await registerUser('eve'),
    ]
    const commands = [
      { what: '`send` to a contact', words: ['send', 'jon', 'hello'] },
      { what: '`send` to somebody new', words: ['send', 'eve', 'hello'] },
      { what: '`inbox`', words: ['inbox'] },
      { what: '`lookup`', words: ['lookup', 'jon'] },
    ]
    await ann.newcomer.expect(0, 'send', 'jon', 'We have met.')
    const alive = await timeCommands(jon.newcomer, [
      { words: ['send', 'ann', 'hello'] },
      { words: ['send', 'eve', 'hello'] },
      { words: ['inbox'] },
      { words: ['lookup', 'ann'] },
    ])
    // Kills the first home node of eve, who is a stranger to ann. Each user has three of the four nodes as home nodes,
    // so this is likely to be one of ann's too.
    const dead = cluster.nodes.find(({ ready }) => ready?.nodeKey === eve.homes[0])
    await dead?.kill()
    const times = await timeCommands(ann.newcomer, commands)
    return commands.map(({ what }, i) =>
      createResultRow(`${what}, one home node dead`, times[i] ?? Number.NaN, 's', {
        beside: { what: 's while all are alive', value: alive[i] ?? Number.NaN },
        target: { of: 'value', atMost: secondsMax },
      }),
    )
  } finally {
    await cluster.close()
    folder.remove()
  }
}

/**
 * Runs the commands one after another.
 * @returns the duration of each in seconds, including the start and exit of its process
 */
async function timeCommands(
  newcomer: CommandLineUser,
  commands: readonly { readonly words: readonly string[] }[],
): Promise<number[]> {
  const seconds: number[] = []
  for (const { words: argv } of commands) {
    seconds.push((await newcomer.expect(0, ...argv)).ms / 1_000)
  }
  return seconds
}
