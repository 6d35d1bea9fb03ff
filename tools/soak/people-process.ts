/** The child process that runs some of the simulated users, until it is killed or told to close. */
import { constants, setPriority } from 'node:os'
import process from 'node:process'
import { ClientError } from '../../client/core/errors.js'
import { serveParent } from '../people/user-process.js'
import { BrowserUser } from './browser-user.js'
import type { SoakPlan } from './plan.js'
import { LibraryUser } from './simulated-user.js'
import type { GroupMemberRemoval, UserConfig, UserProcessStatus } from './user-process-requests.js'
import type { UserReport } from './verdict.js'

/**
 * The most users to open at once. Each first compiles a Nym client, and a thread that is starved for too long gives up.
 */
const openingMax = 2
const attemptsMax = 3

// All users share one machine with the mixnet and the nodes. If it is overloaded, the users should be the ones to wait.
// A mixnet that gets a thirtieth of the processor falls behind their traffic, and then nothing arrives in time.
setPriority(constants.priority.PRIORITY_LOW)

type AnyUser = LibraryUser | BrowserUser
const users: AnyUser[] = []
const closeController = new AbortController()

/**
 * Runs `work`, and retries after a timeout as a user would. A busy machine may take longer to answer than a call waits.
 */
async function retryOnTimeout<Result>(work: () => Promise<Result>): Promise<Result> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await work()
    } catch (error) {
      const isTimeout = error instanceof ClientError && error.code === 'timeout'
      if (!isTimeout || attempt === attemptsMax) throw error
      process.stderr.write(`Attempt ${attempt}: ${error.message}\n`)
    }
  }
}

const calls = {
  async open(homes: readonly UserConfig[]): Promise<void> {
    const waiting = [...homes]
    const openSome = async () => {
      for (let home = waiting.shift(); home !== undefined; home = waiting.shift()) {
        const options = { ...home, signal: closeController.signal }
        const { page } = home
        users.push(
          page === undefined
            ? await retryOnTimeout(() => LibraryUser.open(options))
            : await BrowserUser.open(options, page),
        )
      }
    }
    await Promise.all(Array.from({ length: openingMax }, openSome))
  },
  async makeGroups({ groups }: Pick<SoakPlan, 'groups'>): Promise<void> {
    await Promise.all(
      groups.map((group) =>
        retryOnTimeout(async () =>
          users.find(({ name }) => name === group.members[0])?.makeGroup(group),
        ),
      ),
    )
  },
  /** Counts the planned members of these groups in this process that have not joined them yet. */
  async outsiders({ groups }: Pick<SoakPlan, 'groups'>): Promise<number> {
    return groups.flatMap((group) =>
      users.filter((one) => group.members.includes(one.name) && !one.seesAllGroupMembers(group)),
    ).length
  },
  /** Makes the group's creator remove the member, if the creator is in this process. */
  async remove({ group, name }: GroupMemberRemoval): Promise<void> {
    await users.find((one) => one.name === group.members[0])?.remove(group, name)
  },
  /** Counts the other members in this process that still list the removed member in the group. */
  async unaware({ group, name }: GroupMemberRemoval): Promise<number> {
    const others = users.filter((one) => one.name !== name && group.members.includes(one.name))
    return others.filter((one) => one.seesGroupMember(group, name)).length
  },
  async send(): Promise<void> {
    for (const one of users) one.startSending()
  },
  async fetch(): Promise<void> {
    await Promise.all(users.map((one) => one.fetch()))
  },
  async status(): Promise<UserProcessStatus> {
    const sum = (of: (one: AnyUser) => number) => users.reduce((total, one) => total + of(one), 0)
    return {
      live: users.filter(({ isLive }) => isLive).length,
      sent: sum(({ sent }) => sent),
      delivered: sum(({ delivered }) => delivered),
      received: sum(({ received }) => received),
      warnings: sum(({ warnings }) => warnings.length),
      rssBytes: process.memoryUsage.rss(),
    }
  },
  async report(): Promise<{ users: UserReport[]; warnings: string[] }> {
    return {
      users: await Promise.all(users.map((one) => one.report())),
      warnings: users.flatMap(({ warnings }) => warnings),
    }
  },
  async close(): Promise<void> {
    closeController.abort()
    await Promise.all(users.map((one) => one.close()))
  },
}

export type SoakCalls = typeof calls

serveParent(calls)
