/**
 * Records which public owner keys were made for paper. The record alone claims nothing: a name is on paper only while its
 * verified certificate has such a key. So no crash, later rotation or federation recovery can leave a wrong state behind.
 */
import { bytesToHex } from '../../proto/basics/bytes.js'
import { hasPrivateKey } from '../core/names/own-keys.js'
import type { PortableHome } from './portable-home.js'

/**
 * The place of a name's owner key, according to the newest certificate that this home has verified:
 * - `device`: this home stores it.
 * - `paper`: it was made for paper, and no home or backup has it.
 * - `pending`: a change to or from a paper key is not confirmed, or a federation recovery has undone it. The user must keep all sheets.
 * - `elsewhere`: another device stores it, or has put it on paper.
 */
export type OwnerKeyLocation = 'device' | 'paper' | 'pending' | 'elsewhere'

export const paperKeysSettingOf = (name: string): string => `paper keys of ${name}`

type Settings = Pick<PortableHome, 'setting'>

function paperKeysOf(home: Settings, name: string): readonly string[] {
  return home.setting(paperKeysSettingOf(name))?.split(' ') ?? []
}

export function isPaperKey(home: Settings, name: string, publicKey: Uint8Array): boolean {
  return paperKeysOf(home, name).includes(bytesToHex(publicKey))
}

export async function recordPaperKey(
  home: Pick<PortableHome, 'setting' | 'saveSettings'>,
  name: string,
  publicKey: Uint8Array,
): Promise<void> {
  const all = new Set([...paperKeysOf(home, name), bytesToHex(publicKey)])
  await home.saveSettings({ [paperKeysSettingOf(name)]: [...all].join(' ') })
}

/** Reads the place of the owner key. It needs neither the network nor the passphrase. */
export async function ownerKeyLocationOf(
  home: Pick<PortableHome, 'keys' | 'memory' | 'setting'>,
  name: string,
): Promise<OwnerKeyLocation> {
  const current = (await home.memory.loadCertificate(name))?.registration
  const draft = await home.memory.loadDraft(name)
  const isRotating = draft?.action === 'rotate' && draft.sequence > (current?.sequence ?? 0)
  if (isRotating && [draft, current].some((one) => one && isPaperKey(home, name, one.ownerKey)))
    return 'pending'
  const ownerKey = (current ?? draft)?.ownerKey
  if (ownerKey === undefined) return 'elsewhere'
  if (await hasPrivateKey(home.keys, ownerKey)) return 'device'
  return isPaperKey(home, name, ownerKey) ? 'paper' : 'elsewhere'
}

/** Whether a change of the name may need the words of a paper key that this home knows of. */
export function involvesPaper(location: OwnerKeyLocation | undefined): boolean {
  return location === 'paper' || location === 'pending'
}
