/**
 * The admins of a group, and the rights of its other members. Older clients refuse a second GroupContext extension, so roles
 * travel in places that they ignore and that MLS still signs: the authenticated data of a commit, and the GroupInfo of a
 * Welcome. docs/protocol/messages.md, "Admins".
 */
import type { Extension } from 'ts-mls'
import { decodeCanonical, encode } from '../../../proto/codec.js'
import { RefusedError } from '../../../proto/errors.js'
import { groupDevicesMax } from '../../../proto/limits.js'
import { expectNormalName } from '../../../proto/names/names.js'
import * as wire from '../../../proto/wire.js'

/** All values of `MemberRight`. */
export const memberRights = ['invite', 'rename', 'timer'] as const

/**
 * A right that admins can grant to the other members: to add people, to change the title, or to set how long messages
 * are kept.
 */
export type MemberRight = (typeof memberRights)[number]

/** The part of the roles that a commit states. */
export interface RoleSettings {
  /** The names of the admins, sorted. */
  readonly admins: readonly string[]
  /** The rights of the other members, in the order of `memberRights`. */
  readonly rights: readonly MemberRight[]
}

export interface Roles extends RoleSettings {
  /**
   * All members, in the order in which they joined, and then those who wait for a new device. Each device derives it from
   * the commits.
   */
  readonly seniority: readonly string[]
}

/** The roles as a commit states them. */
export interface RoleClaim extends RoleSettings {
  /** Whether this commit turns admins on. */
  readonly isFirst: boolean
  /** Signed `RejoinRequest`s of the devices that the commit removes and adds again. */
  readonly requests: readonly Uint8Array[]
}

/**
 * The data by which a commit's permissions are checked. Unlike the rest of a received commit, it is complete for a
 * removed device too.
 */
export interface CommitSummary {
  /** The committer's name. */
  readonly sender: string
  readonly added: readonly Device[]
  readonly removed: readonly Device[]
  readonly claim: RoleClaim | 'malformed' | undefined
  /** True if the commit moves the group to another sequencer. */
  readonly isMove?: boolean
}

export interface Device {
  readonly name: string
  readonly deviceKey: Uint8Array
}

/** The type of both a leaf's capability of enforcing roles, and the GroupInfo extension that holds them. */
export const rolesType = 0xf531

export const rolesBytesMax = 32_768

export function encodeRoles(roles: Roles | RoleClaim): Uint8Array {
  return encode(wire.GroupRoles, {
    admins: [...roles.admins],
    rights: roles.rights.reduce((bits, right) => bits | (1 << memberRights.indexOf(right)), 0),
    ...('seniority' in roles
      ? { seniority: [...roles.seniority] }
      : { requests: [...roles.requests], ...(roles.isFirst && { isFirst: true }) }),
  })
}

/**
 * Decodes the roles in a Welcome or a saved group.
 * @throws RefusedError if they are invalid
 */
export function decodeRoles(bytes: Uint8Array): Roles {
  const { settings, message } = decodeRoleSettings(bytes)
  return { ...settings, seniority: readUniqueNames(message.seniority) }
}

/**
 * Decodes the roles that a commit states.
 * @throws RefusedError if they are invalid
 */
export function decodeRoleClaim(bytes: Uint8Array): RoleClaim {
  const { settings, message } = decodeRoleSettings(bytes)
  return { ...settings, isFirst: message.isFirst ?? false, requests: message.requests ?? [] }
}

function decodeRoleSettings(bytes: Uint8Array): {
  settings: RoleSettings
  message: wire.GroupRoles.$Properties
} {
  const message = decodeCanonical(wire.GroupRoles, bytes, rolesBytesMax, 'Roles')
  const bits = message.rights ?? 0
  const admins = readUniqueNames(message.admins).sort()
  if (admins.length === 0 || bits >= 1 << memberRights.length) {
    throw new RefusedError('malformed', 'Roles: no admin, or an unknown right.')
  }
  const rights = memberRights.filter((_, i) => (bits & (1 << i)) !== 0)
  return { settings: { admins, rights }, message }
}

function readUniqueNames(names: readonly string[] | null | undefined): string[] {
  const unique = [...new Set(names ?? [])]
  if (unique.length > groupDevicesMax) throw new RefusedError('oversized', 'Roles: too many names.')
  return unique.map(expectNormalName)
}

/** Returns the roles in the extensions of a Welcome's GroupInfo, if any. @throws RefusedError */
export function rolesIn(extensions: readonly Extension[]): Roles | undefined {
  const found = extensions.find(({ extensionType }) => extensionType === rolesType)
  return found && decodeRoles(found.extensionData)
}

export function areSameSettings(a: RoleSettings, b: RoleSettings): boolean {
  return a.admins.join() === b.admins.join() && a.rights.join() === b.rights.join()
}
