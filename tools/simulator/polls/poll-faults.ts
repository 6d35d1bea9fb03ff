/**
 * The faults that the simulator can plant in the rules of polls, to prove that it detects them. docs/protocol/polls.md
 * explains the rule that each one breaks.
 */
export const pollFaults = [
  'notes-two-tickets',
  'notes-are-forgotten',
  'noted-by-too-few',
  'signs-what-few-noted',
  'liars-make-tickets',
  'ticket-needs-no-key',
  'takes-late-ballots',
  'ballots-are-forgotten',
  'one-holder-is-enough',
  'quorum-has-to-hold',
  'key-votes-twice',
  'last-list-counts',
] as const

export type PollFault = (typeof pollFaults)[number]

export function isPollFault(fault: string | undefined): fault is PollFault {
  return pollFaults.some((one) => one === fault)
}
