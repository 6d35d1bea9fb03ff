/** Every command and option that a released version of `rookery` or `rookery-node` offered still exists. */
import t from 'tap'
import { rookeryInProcess } from '../client/rookery-in-process.js'
import { currentVersion } from './earlier-version.js'
import { runNodeCommand } from './node-command.js'
import { checkHelp, releasedCommands } from './released-commands.js'

/** Returns the help of `rookery`, which yargs prints with console.log. */
async function clientHelp(args: readonly string[]) {
  const { log } = console
  const lines: string[] = []
  console.log = (text: string) => void lines.push(text)
  try {
    const { exitCode, stdout } = await rookeryInProcess([...args, '--help'])
    return { exitCode, help: stdout + lines.join('\n') }
  } finally {
    console.log = log
  }
}

t.test('rookery has the commands and options of cc07c4f', async (t) => {
  const commands = releasedCommands('client/cli/main.js')
  t.equal(commands.length, 89, 'the list is complete')
  for (const command of commands) {
    const { exitCode, help } = await clientHelp(command.args)
    checkHelp(t, command, exitCode, help)
  }
})

t.test('rookery-node has the commands and options of cc07c4f', async (t) => {
  const commands = releasedCommands('node/main.js')
  t.equal(commands.length, 24, 'the list is complete')
  for (const command of commands) {
    const { exitCode, stdout } = await runNodeCommand(currentVersion, [...command.args, '--help'])
    checkHelp(t, command, exitCode, stdout)
  }
})
