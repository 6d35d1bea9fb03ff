/** The child process that runs some of the simulated users, until it is killed or told to close. */
import { constants, setPriority } from 'node:os'
import process from 'node:process'
import { ClientError } from '../../client/core/errors.js'
import { BrowserUser } from './browser-user.js'
import { LibraryUser } from './simulated-user.js'
import type { UserProcessRequestName, UserProcessRequests } from './user-process-requests.js'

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

type Handlers = {
  readonly [A in UserProcessRequestName]: (
    content: UserProcessRequests[A]['ask'],
  ) => Promise<UserProcessRequests[A]['answer']>
}

const handlers: Handlers = {
  async open({ homes }) {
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
    return null
  },
  async makeGroups({ groups }) {
    await Promise.all(
      groups.map((group) =>
        retryOnTimeout(async () =>
          users.find(({ name }) => name === group.members[0])?.makeGroup(group),
        ),
      ),
    )
    return null
  },
  async outsiders({ groups }) {
    return groups.flatMap((group) =>
      users.filter((one) => group.members.includes(one.name) && !one.seesAllGroupMembers(group)),
    ).length
  },
  async remove({ group, name }) {
    await users.find((one) => one.name === group.members[0])?.remove(group, name)
    return null
  },
  async unaware({ group, name }) {
    const others = users.filter((one) => one.name !== name && group.members.includes(one.name))
    return others.filter((one) => one.seesGroupMember(group, name)).length
  },
  async send() {
    for (const one of users) one.startSending()
    return null
  },
  async fetch() {
    await Promise.all(users.map((one) => one.fetch()))
    return null
  },
  async status() {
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
  async report() {
    return {
      users: await Promise.all(users.map((one) => one.report())),
      warnings: users.flatMap(({ warnings }) => warnings),
    }
  },
  async close() {
    closeController.abort()
    await Promise.all(users.map((one) => one.close()))
    return null
  },
}

interface ParentRequest<A extends UserProcessRequestName = UserProcessRequestName> {
  readonly id: number
  readonly ask: A
  readonly content: UserProcessRequests[A]['ask']
}

async function handleRequest<A extends UserProcessRequestName>({
  ask,
  content,
}: ParentRequest<A>): Promise<object> {
  try {
    return { answer: await handlers[ask](content) }
  } catch (error) {
    return { error: error instanceof Error ? (error.stack ?? error.message) : String(error) }
  }
}

process.on('message', (request: ParentRequest) => {
  handleRequest(request).then((answered) => process.send?.({ id: request.id, ...answered }))
})
// The parent process is gone, so no more requests can come.
process.on('disconnect', () => process.exit(1))
process.send?.({ ready: true })
