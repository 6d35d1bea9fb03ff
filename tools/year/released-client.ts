/** Loads the client of 0.3.0 (`cc07c4f`), so that it runs beside the current one in this process. */
import { createRequire } from 'node:module'
import { resolve } from 'node:path'
import { ClientError } from '../../client/core/errors.js'
import { NothingSavedError } from '../../client/messaging/store/message-store.js'
import { CarrierError } from '../../client/mixnet/transport.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import { importFrom } from '../release/installed-release.js'
import type { ClientBuild } from './device.js'
import { type ClientCrypto, isCryptoSpedUp, speedUpClientCrypto } from './fast-crypto.js'

const modules = [
  'client/core/errors.js',
  'client/core/hpke-suite.js',
  'client/library/homes/open-in-place.js',
  'client/library/page/home.js',
  'client/messaging/store/message-store.js',
  'client/mixnet/transport.js',
  'client/store/home.js',
  'client/store/portable-sealing.js',
  'proto/signatures/portable-signatures.js',
]

type ReleasedExports = ClientBuild &
  Omit<ClientCrypto, 'p256'> &
  Record<'ClientError' | 'NothingSavedError' | 'CarrierError' | 'portableSignatures', object>

/** @param folder A built clone or an installed package, which contains `dist`. */
export async function loadReleasedClient(folder: string): Promise<ClientBuild> {
  const released = {} as ReleasedExports
  for (const path of modules) Object.assign(released, await importFrom({ folder }, path))
  // The simulation catches the errors of that client, and throws those of its disk and network into it.
  acceptInstances(ClientError, released.ClientError)
  acceptInstances(released.NothingSavedError, NothingSavedError)
  acceptInstances(released.CarrierError, CarrierError)
  const { verifyEd25519, verifyP256 } = portableSignatures
  Object.assign(released.portableSignatures, { verifyEd25519, verifyP256 })
  if (isCryptoSpedUp()) {
    const { p256 } = createRequire(resolve(folder, 'package.json'))('@noble/curves/nist.js')
    speedUpClientCrypto({ ...released, p256 })
  }
  return released
}

/** Makes `instanceof` of one class true for the instances of the same class in another build. */
function acceptInstances(own: object, other: object): void {
  const hasInstance = Function.prototype[Symbol.hasInstance]
  Object.defineProperty(own, Symbol.hasInstance, {
    value(this: object, value: unknown): boolean {
      return hasInstance.call(this, value) || (this === own && hasInstance.call(other, value))
    },
  })
}
