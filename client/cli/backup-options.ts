/** Defines `--backup-passphrase-file`, for every command that reads or writes a backup. */
import { createNonEmptyPathCoercer, type Environment } from './global-options.js'

export function backupPassphraseOption(env: Environment) {
  return {
    type: 'string',
    requiresArg: true,
    ...(env.ROOKERY_BACKUP_PASSPHRASE_FILE !== undefined && {
      default: env.ROOKERY_BACKUP_PASSPHRASE_FILE,
    }),
    coerce: createNonEmptyPathCoercer('--backup-passphrase-file'),
    describe: 'file with the passphrase of the backup (default: that of your keys)',
  } as const
}
