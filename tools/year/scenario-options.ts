/** The names of the scenarios in `scenarios.ts`, and their command-line options. */
export const scenarioNames = [
  'fork',
  'sender-away',
  'newcomer',
  'node-away',
  'stale',
  'order-gone',
  'missed-change',
  'old-welcome',
  'moved',
  'moved-without',
  'late-member',
  'left',
  'full-mailbox',
  'held',
  'two-devices',
  'blocked',
  'new-device',
  'restored',
  'direct-commit',
  'moved-by-other-device',
  'stranded-welcome',
] as const
export type ScenarioName = (typeof scenarioNames)[number]

export const scenarioOptions = {
  away: {
    type: 'number',
    requiresArg: true,
    describe: 'With --scenario: how many days somebody, or a node, is away',
  },
} as const
