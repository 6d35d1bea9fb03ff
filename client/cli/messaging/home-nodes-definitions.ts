/** Defines the arguments and options of the `home` commands, which manage the home nodes of a name. */
import { withAsOption } from '../command-line.js'
import type { DefinitionContext } from '../definition-context.js'
import { booleanFlagOption, type GlobalArgv } from '../global-options.js'

const nodeText =
  'a node from the list of rookery nodes: its key (or the first digits), number or address'
const yes = booleanFlagOption('remove the node even if it does not answer')

export function defineHomeNodesCommand(
  y: GlobalArgv,
  { env, running, run }: DefinitionContext,
): GlobalArgv {
  const load = () => import('./home-nodes.js')
  const node = { type: 'string', describe: nodeText } as const
  return y.command(
    'home',
    'manage your home nodes, which store your messages until you get them',
    (c) =>
      withAsOption(c, env)
        .command(
          ['show [name]', '$0'],
          'list your home nodes and whether they answer',
          (d) =>
            d.positional('name', {
              type: 'string',
              describe: 'your name to use (default: the only one)',
            }),
          (o) => run(load().then((m) => m.showHomeNodes(running(o), { as: o.name ?? o.as }))),
        )
        .command(
          'add [nodes..]',
          'add home nodes; picks them at random if you name none',
          (d) => d.positional('nodes', { ...node, array: true, default: [] }),
          (o) => run(load().then((m) => m.runAddHomeNodes(running(o), o.nodes, o))),
        )
        .command(
          'remove <node>',
          'get the messages stored on a node, then remove it',
          (d) => d.positional('node', { ...node, demandOption: true }).option('yes', yes),
          (o) => run(load().then((m) => m.runRemoveHomeNode(running(o), o.node, o))),
        )
        .command(
          'move <from> [to]',
          'replace a home node; picks the new one at random if you name none',
          (d) =>
            d
              .positional('from', { ...node, demandOption: true })
              .positional('to', node)
              .option('yes', yes),
          (o) => run(load().then((m) => m.runMoveHomeNode(running(o), o.from, o.to, o))),
        )
        .example('$0 home', 'list your home nodes and whether they answer')
        .example('$0 home add', 'add home nodes, up to three, in case one fails'),
  )
}
