/** Chooses between the product and its patched copy. */
import type * as players from '../players.js'
import { importPatched } from './import-patched.js'

type Players = typeof players

let patched: Promise<Players> | undefined

/** Returns the players in whose worlds every fault can be planted. */
export function loadPatchedPlayers(): Promise<Players> {
  patched ??= importPatched(new URL('../players.js', import.meta.url))
  return patched
}

/** Returns the players for a run. A run without a fault uses the unchanged product. */
export function loadPlayersFor(planted: string | undefined): Promise<Players> {
  return planted === undefined ? import('../players.js') : loadPatchedPlayers()
}
