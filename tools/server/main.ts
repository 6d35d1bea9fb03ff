/** The executable rookery-server, which exists only in the container image. */
import { processTerminal } from '../../node/cli/process-terminal.js'
import { runServerCommand } from './commands.js'
import { containerFolders } from './settings.js'

process.exit(await runServerCommand(process.argv.slice(2), processTerminal, containerFolders))
