/** Defines the arguments and options of the `devices` commands. */
import { backupPassphraseOption } from '../backup-options.js'
import { requiredPositional, withAsOption, withNameArgument } from '../command-line.js'
import type { DefinitionContext } from '../definition-context.js'
import { booleanFlagOption, createNonEmptyPathCoercer, type GlobalArgv } from '../global-options.js'
import { paperOptions } from '../paper-options.js'

const deviceArgument = requiredPositional(
  'its number in the list, its code, or the first digits of its key or fingerprint',
)

export function defineDevicesCommand(
  y: GlobalArgv,
  { env, running, run }: DefinitionContext,
): GlobalArgv {
  const load = () => import('./devices.js')
  return y.command('devices', 'list, add and remove devices', (c) =>
    c
      .command(
        'list [name]',
        'list your devices with their names, or the devices of anybody',
        (d) =>
          withAsOption(d, env).positional('name', {
            type: 'string',
            describe: 'any registered name',
          }),
        (o) => run(load().then((m) => m.listDevices(running(o), o.name, o.as))),
      )
      .command(
        'rename <device> <label..>',
        'name one of your devices; only your devices learn the name',
        (d) =>
          withAsOption(d, env).positional('device', deviceArgument).positional('label', {
            type: 'string',
            array: true,
            demandOption: true,
            describe: 'the new name',
          }),
        (o) =>
          run(load().then((m) => m.renameDevice(running(o), o.device, o.label.join(' '), o.as))),
      )
      .command(
        'request <name>',
        'create a key and show its code; run it on the new device',
        (d) => withNameArgument(d),
        (o) => run(load().then((m) => m.createDeviceKeyAndPrintCode(running(o), o.name))),
      )
      .command(
        'add <code>',
        'add a new device by its code; run it on the device with the owner key',
        (d) =>
          d
            .positional('code', requiredPositional('code from rookery devices request'))
            .option('bring', booleanFlagOption('copy earlier messages to it without asking'))
            .option('yes', booleanFlagOption('the same as --bring')),
        (o) => run(load().then((m) => m.addDevice(running(o), o.code, o.bring))),
      )
      .command(
        'bring [device]',
        'copy earlier messages to another device; run it on both',
        (d) =>
          withAsOption(d, env)
            .positional('device', {
              type: 'string',
              describe:
                'its number in the list, its code, or the first digits of its key or fingerprint; leave it out to continue copying',
            })
            .option('stop', booleanFlagOption('stop copying'))
            .epilogue(
              'Copying continues whenever both devices are online; Ctrl-C only pauses it. While rookery chat or serve runs, it continues by itself.',
            ),
        (o) =>
          run(
            import('./history-transfer.js').then((m) =>
              m.startOrStopHistoryTransfer(running(o), o.device, { as: o.as, stop: o.stop }),
            ),
          ),
      )
      .command(
        'remove <device>',
        'remove a device; run it on the device with the owner key',
        (d) => withAsOption(d, env).positional('device', deviceArgument),
        (o) => run(load().then((m) => m.removeDevice(running(o), o.device, o.as))),
      )
      .command(
        'lost',
        'replace the owner key and remove all other devices, after a loss or theft',
        (d) =>
          withAsOption(d, env)
            .option('backup', {
              type: 'string',
              requiresArg: true,
              coerce: createNonEmptyPathCoercer('--backup'),
              describe: 'backup with the owner key, if this device does not have it',
            })
            .option('backup-passphrase-file', backupPassphraseOption(env))
            .options(paperOptions)
            .option('yes', booleanFlagOption('do not ask for confirmation'))
            .epilogue(
              'Do this soon: somebody who has a lost device with the owner key can do the same. To add your other devices again, use rookery devices request.',
            ),
        (o) =>
          run(
            import('./lost-device.js').then((m) =>
              m.removeLostDevices(running(o), {
                ...o,
                backup: o.backup,
                backupPassphraseFile: o.backupPassphraseFile,
              }),
            ),
          ),
      )
      .command(
        'warnings',
        'show changes of your names that none of your devices made',
        (d) => d.option('dismiss', booleanFlagOption('end these warnings on this device')),
        (o) =>
          run(
            import('./name-warnings.js').then((m) =>
              m.showNameWarnings(running(o), { dismiss: o.dismiss === true }),
            ),
          ),
      )
      .demandCommand(1, 'Missing command. Try: rookery devices list alice'),
  )
}
