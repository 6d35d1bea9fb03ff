/** Fetches the key packages of other names, one for each device. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { suspendedRefusalCode } from '../../../proto/orders/refusal.js'
import type { DeviceKeyPackage } from '../../../proto/requests/messages.js'
import type { Context } from '../../core/context.js'
import type { Deadline } from '../../core/deadlines.js'
import type { ClientError } from '../../core/errors.js'
import {
  isRefusedFor,
  mostInformativeError,
  rethrowUnlessNextNodeHelps,
} from '../../core/requests/failures.js'
import { withNodeByKey } from './home-nodes.js'
import type { RecipientInfo } from './mail.js'
import { expectHomeNodes, type RecipientDirectory } from './recipient-directory.js'

/**
 * Fetches key packages from the first home node that has any for the name, or for `device` if it is given. Packages of
 * the devices that this node lacks come from the other home nodes. The packages are not validated here.
 * @returns An empty list if home nodes answer but have no packages.
 * @throws ClientError `unknown-name`, `no-mailbox`, `suspended`, or a home node's error if none answers
 */
export function fetchKeyPackages(
  context: Context,
  recipients: RecipientDirectory,
  name: string,
  deadline: Deadline,
  device?: Uint8Array,
): Promise<readonly DeviceKeyPackage[]> {
  return context.about(name, deadline, (about) =>
    fetchFromHomeNodes(about, recipients, name, deadline, device),
  )
}

async function fetchFromHomeNodes(
  context: Context,
  recipients: RecipientDirectory,
  name: string,
  deadline: Deadline,
  device: Uint8Array | undefined,
): Promise<readonly DeviceKeyPackage[]> {
  const { federation } = context
  let owner = await recipients.find(name, deadline)
  context.suspensions.assertNone(name)
  const listed = expectHomeNodes(owner)
  const isSilent = (node: Uint8Array) => federation.timedOutInLastMinute(node)
  // Responsive nodes come first, since a node that just failed to answer will probably fail again.
  const homes = [...listed.filter((node) => !isSilent(node)), ...listed.filter(isSilent)]
  const failures: ClientError[] = []
  const found: DeviceKeyPackage[] = []
  for (const [i, node] of homes.entries()) {
    // A name's new home node may lack packages of devices that have not logged in there yet. The other home nodes have
    // those.
    const wanted = found.length === 0 ? [device] : devicesWithoutPackage(owner, found)
    if (found.length > 0 && (device !== undefined || wanted.length === 0 || isSilent(node))) break
    try {
      const packages = await withNodeByKey(
        ...([context, node, deadline, homes.length - i] as const),
        async ({ address }, share) => {
          const fetched: DeviceKeyPackage[] = []
          for (const one of wanted) {
            const request = { kind: 'take-key-package', name, device: one } as const
            fetched.push(...(await federation.ask(address, request, share)).body.packages)
          }
          return fetched
        },
      )
      // The device may have been added since the lookup. If it is still not listed, its package is dropped: it may not
      // join any group.
      if (!packages.every((one) => isFromListedDevice(owner, one))) {
        owner = await recipients.findNewest(name, deadline)
      }
      const own = packages.filter(
        (one) =>
          isFromListedDevice(owner, one) &&
          (device === undefined || equalBytes(one.device, device)),
      )
      found.push(...own)
    } catch (error) {
      failures.push(rethrowUnlessNextNodeHelps(error))
    }
  }
  if (failures.some((failure) => isRefusedFor(failure, suspendedRefusalCode))) {
    await recipients.findNewest(name, deadline)
    context.suspensions.assertNone(name)
  }
  if (failures.length === homes.length) throw mostInformativeError(failures)
  return found
}

function devicesWithoutPackage(
  { devices }: RecipientInfo,
  found: readonly DeviceKeyPackage[],
): Uint8Array[] {
  return devices.filter((key) => !found.some(({ device }) => equalBytes(key, device)))
}

function isFromListedDevice({ devices }: RecipientInfo, { device }: DeviceKeyPackage): boolean {
  return devices.some((key) => equalBytes(key, device))
}
