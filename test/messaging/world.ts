/** Fixture of devices with certified names, as the MLS layer sees them, and of their groups. */
import { createPendingMlsCommit } from '../../client/messaging/mls/committing.js'
import { createDeviceMlsEngine, type DeviceMlsEngine } from '../../client/messaging/mls/engine.js'
import {
  createGroup,
  decodeGroup,
  encodeGroup,
  type MlsGroupHandle,
} from '../../client/messaging/mls/group.js'
import type { GroupMetadata } from '../../client/messaging/mls/group-metadata.js'
import { joinGroup } from '../../client/messaging/mls/joining.js'
import { makeKeyPackage, type OwnKeyPackage } from '../../client/messaging/mls/key-packages.js'
import {
  decryptAndVerifyMessage,
  encryptApplicationMessage,
  type ReceiveResult,
} from '../../client/messaging/mls/messages.js'
import {
  createSeededRandom,
  type SeededRandom as Seeded,
} from '../../client/mixnet/seeded-random.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { asciiBytes, bytesToHex } from '../../proto/basics/bytes.js'
import { p256PrivateKey, p256Signer } from '../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../proto/signatures/signatures.js'

/**
 * The real time, because some tests add key packages with ts-mls itself, which checks them against the system clock.
 */
export const nowMs = Date.now()
export const dayMs = 86_400_000

export interface Device {
  readonly name: string
  readonly privateKey: Uint8Array
  readonly signer: Signer
  readonly engine: DeviceMlsEngine
}

/** Creates devices and groups. Every device is certified for its name until it is revoked. */
export class World {
  readonly random: Seeded
  readonly #certified = new Set<string>()
  /** If set, every certification check throws this error. */
  certificationFault: Error | undefined

  constructor(seed: number) {
    this.random = createSeededRandom(seed)
  }

  async device(name: string, signatures = nodeSignatures): Promise<Device> {
    const privateKey = p256PrivateKey(this.random.bytes(48))
    const signer = p256Signer(privateKey)
    this.#certified.add(`${name} ${bytesToHex(signer.publicKey)}`)
    const engine = await createDeviceMlsEngine({
      name,
      signer,
      signatures,
      random: (length) => this.random.bytes(length),
      isCertified: (...asked) => this.#isCertified(...asked),
    })
    return { name, privateKey, signer, engine }
  }

  revoke({ name, signer }: Device): void {
    this.#certified.delete(`${name} ${bytesToHex(signer.publicKey)}`)
  }

  async #isCertified(name: string, deviceKey: Uint8Array): Promise<boolean> {
    if (this.certificationFault !== undefined) throw this.certificationFault
    return this.#certified.has(`${name} ${bytesToHex(deviceKey)}`)
  }

  facts(more: Partial<GroupMetadata> = {}): GroupMetadata {
    const sequencerNodeKey = this.random.bytes(32)
    return { kind: 'group', title: 'Walks', creatorName: 'ada', sequencerNodeKey, ...more }
  }

  newGroup(device: Device, more: Partial<GroupMetadata> = {}): Promise<MlsGroupHandle> {
    return createGroup(
      device.engine,
      { groupId: this.random.bytes(32), ...this.facts(more) },
      nowMs,
    )
  }

  keyPackage(device: Device, isLastResort = false): Promise<OwnKeyPackage> {
    return makeKeyPackage(device.engine, { nowMs, lifetimeMs: 30 * dayMs, isLastResort })
  }

  /** Creates a group in which the first device adds all others in one commit. Returns each device's state. */
  async groupOf(devices: readonly [Device, ...Device[]]): Promise<MlsGroupHandle[]> {
    const [creator, ...others] = devices
    const packages = await Promise.all(others.map((device) => this.keyPackage(device)))
    const group = await this.newGroup(creator)
    const add = packages.map((one) => one.package)
    const { next, welcome } = await createPendingMlsCommit(creator.engine, group, { add })
    if (welcome === undefined) return [next]
    const joining = others.map(async ({ engine }, i) => {
      const { group } = await joinGroup(engine, welcome, packages[i] as OwnKeyPackage)
      return group
    })
    return [next, ...(await Promise.all(joining))]
  }
}

export async function encryptText(
  device: Device,
  group: MlsGroupHandle,
  text: string,
): Promise<[MlsGroupHandle, Uint8Array]> {
  const said = await encryptApplicationMessage(device.engine, group, asciiBytes(text))
  return [said.group, said.message]
}

/**
 * Has a device process a message, and returns the result.
 * @throws Error If the result is not of the expected `kind`.
 */
export async function receiveExpecting<Kind extends ReceiveResult['kind']>(
  device: Device,
  group: MlsGroupHandle,
  message: Uint8Array,
  kind: Kind,
): Promise<Extract<ReceiveResult, { kind: Kind }>> {
  const received = await decryptAndVerifyMessage(device.engine, group, message)
  if (received.kind !== kind) throw new Error(`Not ${kind}: ${JSON.stringify(received)}`)
  return received as Extract<ReceiveResult, { kind: Kind }>
}

export function textOf(content: Uint8Array): string {
  return Buffer.from(content).toString()
}

/** Serialises and reloads a group, as a restart would. */
export function restarted({ engine }: Device, group: MlsGroupHandle): MlsGroupHandle {
  return decodeGroup(engine, encodeGroup(group))
}
