/** Defines the options of the `web` command. */
import { lastOptionValue } from '../platform/command-line/repeated-option.js'
import { UsageError } from '../rpc/failures.js'
import type { DefinitionContext } from './definition-context.js'
import { booleanFlagOption, createNonEmptyPathCoercer, type GlobalArgv } from './global-options.js'

/** The default port is fixed, because a browser stores names per origin and would not find them at another port. */
const portDefault = 7480

export function defineWebCommand(y: GlobalArgv, { running, run }: DefinitionContext): GlobalArgv {
  return y.command(
    'web',
    'run the chat page for your browser, until Ctrl-C',
    (c) =>
      c
        .option('open', booleanFlagOption('open the page in your browser'))
        .option('port', {
          type: 'number',
          requiresArg: true,
          default: portDefault,
          coerce: (value: number | readonly number[]) => parsePort(lastOptionValue(value)),
          describe: 'port of the page; your browser stores names separately for each port',
        })
        .option('host', {
          type: 'string',
          requiresArg: true,
          default: '127.0.0.1',
          coerce: lastOptionValue<string>,
          describe: 'address to listen on, for use in a container',
        })
        .option('invite', {
          type: 'string',
          requiresArg: true,
          coerce: lastOptionValue<string | undefined>,
          describe:
            'invite of the federation (default: that of your home; otherwise the page asks for it)',
        })
        .option('export', {
          type: 'string',
          requiresArg: true,
          coerce: createNonEmptyPathCoercer('--export'),
          describe: 'write the page to this folder instead, to publish it on a website',
        })
        .example('$0 web --open', 'open the chat in your browser')
        .example('$0 web --export site', 'create files for your own website'),
    (o) =>
      run(
        import('./web.js').then((m) =>
          m.serveOrExportWebClient(running(o), { ...o, invite: o.invite, export: o.export }),
        ),
      ),
  )
}

function parsePort(port: number): number {
  if (Number.isInteger(port) && port >= 0 && port < 65_536) return port
  throw new UsageError('--port must be a whole number from 1 to 65535, or 0 for any free port.')
}
