import type { CallOptions } from '../../core/connect.js'
import type { MemberLabel } from '../../core/nodes/member-labels.js'
import type { HomeState } from '../../messaging/mail/mail.js'
import type { Answer } from '../home-nodes/node-info.js'
import type { ChangeOptions } from './devices.js'

/** A home node, which stores messages for the active name, and whether it responds. */
export type HomeNode = Answer & {
  /** The node's key, as in `Rookery.homes`. */
  readonly node: Uint8Array
  /** The node's index among the members of the federation. Undefined if it is no longer a member. */
  readonly member: number | undefined
  /** The node's mixnet address. Undefined if it could not be found. */
  readonly mixnetAddress: string | undefined
}

/** The ways to reach the operators of a federation. */
export interface Operators {
  /** The members that have a label, in the order of the manifest. A quorum of operators has signed each label. */
  readonly members: readonly MemberLabel[]
  /** The name that receives reports, if most members announce one. A suspended name cannot write to it. */
  readonly reportsTo?: string
}

/** Options of `homeNodes.add`. */
export interface AddingOptions extends ChangeOptions {
  /**
   * The keys of the members to add; `client.nodes` lists the candidates. By default, responding members are picked at
   * random until the name has the maximum number of home nodes.
   */
  readonly nodes?: readonly Uint8Array[]
}

/** Options of `homeNodes.remove`. */
export interface LeavingOptions extends ChangeOptions {
  /**
   * Called if the node to be removed does not respond. Return true to remove it anyway, and lose any messages that wait
   * there. Without this callback, such a node is not removed.
   */
  readonly leaveSilent?: (home: HomeState) => boolean | Promise<boolean>
}

/** Options of `homeNodes.move`. */
export interface MovingOptions extends LeavingOptions {
  /** The key of the member that replaces the old node. By default, a responding member is picked at random. */
  readonly to?: Uint8Array
}

/** The key of one of the user's home nodes, or a function that picks a key from the name's current home nodes. */
export type HomeNodeChoice = Uint8Array | ((nodes: readonly Uint8Array[]) => Uint8Array)

/**
 * Manages the home nodes, which store messages for the active name. A name has up to three, so that it stays reachable
 * while one is down. Changes need the owner key. Each change returns the resulting state of all home nodes, as `login`
 * does. If nothing had to be changed, it returns the last known state without contacting them.
 *
 * A device with the owner key also fills up the list by itself, and replaces nodes that have left the federation. That
 * ends when the caller names a new node, removes one, or moves away from a working member. `add` without `nodes` turns
 * it on again.
 * @throws ClientError `timeout` (a node to be added or removed does not respond, and nothing was changed;
 *   `details.silentNode` identifies a node to be removed), `invalid-input` (there would be too many home nodes or none,
 *   or the given node is not suitable), `not-owner`
 */
export interface HomeNodes {
  /** Pings each home node, and returns them in the order of the registration. */
  list(options?: CallOptions): Promise<readonly HomeNode[]>
  /** Adds home nodes. Only nodes that respond are added. */
  add(options?: AddingOptions): Promise<readonly HomeState[]>
  /** Removes a home node, after fetching the messages that wait there. */
  remove(node: HomeNodeChoice, options?: LeavingOptions): Promise<readonly HomeState[]>
  /** Replaces a home node with another member, after fetching the messages that wait at the old one. */
  move(from: HomeNodeChoice, options?: MovingOptions): Promise<readonly HomeState[]>
}
