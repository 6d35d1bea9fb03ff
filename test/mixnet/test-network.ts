import { type Localnet, type LocalnetOptions, startLocalnet } from '../../tools/localnet/index.js'

/** Starts a local mixnet for one test, without mix delays and without files on disk. */
export function startTestNetwork(options: LocalnetOptions = {}): Promise<Localnet> {
  return startLocalnet(options)
}

export type { Localnet as TestNetwork } from '../../tools/localnet/index.js'
