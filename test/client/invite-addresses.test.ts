/** Tests which addresses a client puts into the invites that it passes on. */
import t from 'tap'
import { selectInviteAddresses } from '../../client/core/nodes/invite-addresses.js'
import { formatMixnetAddress } from '../../proto/invites/mixnet-address.js'
import type { Presence } from '../../proto/members/presence.js'

const key = (number: number) => new Uint8Array(32).fill(number)
const address = (number: number) => formatMixnetAddress([key(number), key(number), key(number)])

/** A node with a higher number was seen more recently. Node 9 has a malformed address. */
function select({ members = [1], known = [1], invited = [1], silent = [0] }) {
  const presences = known.map((number) => {
    const mixnetAddress = number === 9 ? 'a,b' : address(number)
    return { nodeKey: key(number), mixnetAddress, issuedAtMs: number } as Presence
  })
  const timedOutInLastHour = (one: string) => silent.map(address).includes(one)
  return selectInviteAddresses(
    { presences, invited: invited.map(address), timedOutInLastHour },
    {
      members: members.map((one) => ({ nodeKey: key(one), votingKey: undefined, multiaddrs: [] })),
    },
  )
}

t.test('an invite lists current members, most recently seen first', async (t) => {
  const five = [1, 2, 3, 4, 5]
  const cases: [string, Parameters<typeof select>[0], number[]][] = [
    ['at most four', { members: five, known: five }, [5, 4, 3, 2]],
    ['no former member', { members: [2, 3], known: [1, 2, 3] }, [3, 2]],
    ['no replaced address', { invited: [7] }, [1]],
    ['no silent member', { members: [1, 2], known: [1, 2], silent: [2] }, [1]],
    ['all, if all are silent', { members: [1, 2], known: [1, 2], silent: [1, 2] }, [2, 1]],
    ['no malformed address', { members: [1, 9], known: [1, 9] }, [1]],
    ['the old invite fills gaps', { members: [2, 3], known: [1, 2], invited: [1, 3] }, [2, 3]],
    ['the old invite as a last resort', { members: [2] }, [1]],
  ]
  for (const [what, given, wanted] of cases) t.strictSame(select(given), wanted.map(address), what)
})
