/**
 * Selects which of the home's names a command acts as, and explains what to do if that name does not list this device.
 */
import { ClientError, normalizeName } from '../../library/helpers.js'
import { findRequestedDeviceCode, type Home, listNamesWithKeys } from '../../library/home.js'
import { UsageError } from '../failures.js'

/**
 * Returns the name to act as.
 * @param input The name that the user gave. If undefined, the home's only name.
 * @throws UsageError if the home lacks that name, has no name, or has several and none was given
 */
export async function resolveOwnName(home: Home, input: string | undefined): Promise<string> {
  return selectOwnName(await listNamesWithKeys(home), input)
}

/**
 * Selects the name to act as from a list.
 * @param names The names of the home.
 * @throws UsageError in the same cases as `resolveOwnName`
 */
export function selectOwnName(names: readonly string[], input: string | undefined): string {
  if (input !== undefined) {
    const name = normalizeName(input)
    if (names.includes(name)) return name
    throw new UsageError(
      `You do not have the name '${name}' on this device. Register it (rookery register ${name}), or add this device to it (rookery devices request ${name}).`,
    )
  }
  const [only, ...others] = names
  if (only === undefined) {
    throw new UsageError('You have no name yet. Register one: rookery register NAME')
  }
  if (others.length === 0) return only
  throw new UsageError(`You have several names: ${names.join(', ')}. Choose one with --as NAME`)
}

/**
 * Returns the error for a name whose registration lists no device of this home. Its message says which command to run.
 */
export async function deviceNotListedError(home: Home, name: string): Promise<ClientError> {
  const code = await findRequestedDeviceCode(home, name)
  const advice =
    code === undefined
      ? `To add it, run: rookery devices request ${name}`
      : `On the device with the owner key, run: rookery devices add ${code}`
  return new ClientError('not-owner', `This device has not been added to '${name}'. ${advice}`)
}
