/**
 * Builds test/vectors/polls.json for other implementations: the links and files of polls and passes that users
 * exchange.
 */
import { formatServiceFile } from '../../client/library/polls/service-file.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { formatPollLink } from '../../proto/invites/poll-link.js'
import { formatPass } from '../../proto/polls/pass.js'
import { testFederation } from '../support/federation.js'
import { testBallot, testPoll, testResult, testTicket } from '../support/polls.js'

export function makePollVectors() {
  const four = testFederation(4)
  const poll = testPoll(four)
  const ballots = [0, 1, 1].map((choice, i) => testBallot(poll, `voter ${i}`, choice))
  const wifi = testPoll(four, { kind: 'pass', question: 'Wifi', choices: [], lastDay: 20_801 })
  return {
    federationId: bytesToHex(four.federationId),
    link: formatPollLink(four.federationId, poll.file.hash),
    result: JSON.parse(testResult(four, poll, ballots, [ballots, ballots, ballots])),
    votes: [1, 2],
    service: JSON.parse(formatServiceFile({ passes: wifi.file, quorum: wifi.quorum })),
    pass: formatPass(wifi.file, testTicket(wifi, 'guest')),
    passDay: wifi.file.head.firstDay,
  }
}
