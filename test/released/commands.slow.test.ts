/**
 * Every command and option that a released version of `rookery-cluster` offered still exists. This is slow because each
 * command needs a process.
 */
import t from 'tap'
import { runProgram } from '../support/run-program.js'
import { checkHelp, releasedCommands } from './released-commands.js'

t.test('rookery-cluster has the commands and options of cc07c4f', async (t) => {
  const commands = releasedCommands('tools/cluster/main.js')
  t.equal(commands.length, 31, 'the list is complete')
  for (const command of commands) {
    const args = [...command.args, '--help']
    const { code, stdout } = await runProgram('dist/tools/cluster/main.js', args)
    checkHelp(t, command, code, stdout)
  }
})
