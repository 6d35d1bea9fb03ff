/** The cause and the remedy of each fault that the connection check can find. */

/** The program that runs the check. It decides which remedies are possible. */
export type Program = 'command' | 'node' | 'page'

type Remedy = string | Readonly<Record<Program, string>>

const setClock = 'Turn on automatic date and time on this device.'
const reportIt = 'If this repeats, send this output to the developers of Rookery.'
const tellOperators = 'If this lasts, tell the operators of the federation.'
const correctApi: Remedy = {
  command: 'Correct the URL after --mixnet-api. It usually ends with /api.',
  node: 'Correct the URL after --mixnet-api. It usually ends with /api.',
  page: 'If this network has a login page, open that first. Otherwise tell the operators.',
}

function changeGateway(firstStep = ''): Readonly<Record<Program, string>> {
  return {
    command: `${firstStep}Other commands move to another gateway by themselves. Leave out --gateway, which would bring them back.`,
    node: `${firstStep}If this lasts, run: rookery-node move --gateway best`,
    page: `${firstStep}The page tries another gateway by itself. Check again in a minute.`,
  }
}

const advice = {
  'clock-wrong': ['The clocks differ. Gateways refuse a difference of over two minutes.', setClock],
  'clock-unknown': ['No working server has stated its time.'],
  'api-unreachable': [
    'This address cannot be reached.',
    'Check the internet connection, DNS and the firewall.',
  ],
  'api-silent': [
    'This address does not answer in time.',
    'A firewall may block it. Try another network.',
  ],
  'api-certificate': [
    'The TLS certificate is not accepted.',
    'Check the date of this device, and whether a proxy intercepts connections.',
  ],
  'api-error': [
    'This address does not provide the list of gateways now.',
    'Try again in a few minutes.',
  ],
  'api-invalid': ['This is not a usable address of a nym-api.', correctApi],
  'identity-damaged': [
    'The stored mixnet identity cannot be read.',
    {
      command:
        'Remove the file mixnet-identity from the home. Names and messages are not affected.',
      node: 'Run: rookery-node verify',
      page: 'Save a backup in the settings, and restore it.',
    },
  ],
  'no-gateway': [
    'nym-api lists no gateway.',
    'The mixnet may be starting. Try again in a few minutes.',
  ],
  'no-wss': [
    'An encrypted connection (wss) is required, but not offered.',
    {
      command: 'Use --no-tls, or choose another gateway with --gateway KEY.',
      node: 'Leave out --tls, or run: rookery-node move --gateway best',
      page: tellOperators,
    },
  ],
  'gateway-unlisted': [
    'nym-api does not list the gateway.',
    {
      command:
        'Check the key after --gateway, if you gave one. Otherwise other commands try another gateway by themselves.',
      node: changeGateway('Give doctor the same mixnet options as start. ').node,
      page: changeGateway().page,
    },
  ],
  'gateway-unreachable': [
    'The connection to the gateway has failed.',
    changeGateway('Allow its port in the firewall. '),
  ],
  'gateway-silent': [
    'The gateway does not answer in time.',
    changeGateway('Allow its port in the firewall. '),
  ],
  'gateway-clock': [
    'The clocks of this device and the gateway differ by over two minutes.',
    changeGateway('Check the time of this device. '),
  ],
  'gateway-refused': [
    'The gateway has refused the request, or its answer is invalid.',
    changeGateway(),
  ],
  'gateway-unreliable': [
    'The login works, but nym-api rates the gateway as unreliable.',
    changeGateway(),
  ],
  'payment-required': [
    'The gateway gives no free bandwidth, and Rookery cannot pay.',
    changeGateway(),
  ],
  'slow-upload': [
    'The upload to the gateway is slow, so files will take long.',
    'Stop other uploads, or try another network.',
  ],
  'client-failed': [
    'The Nym client did not connect, although the gateway accepts logins.',
    reportIt,
  ],
  'nym-client': ['The nym-client manages this itself.'],
  'nym-client-unreachable': [
    'The nym-client cannot be reached.',
    'Start it, and check the URL after --nym-client.',
  ],
  'nym-client-lost': ['The packet did not come back.', 'Restart the nym-client, and read its log.'],
  'packet-lost': [
    'The packet did not come back: the gateway or the mixes do not forward it.',
    changeGateway(),
  ],
  'other-gateway': [
    'The packet came back, but the Nym client had to use another gateway.',
    changeGateway(),
  ],
  'no-invite': [
    'No federation is known.',
    {
      command: 'To check one, run: rookery doctor INVITE',
      node: 'To check one, give --data of a node that has been started once.',
      page: 'Open the invite of your community.',
    },
  ],
  'no-node': [
    'No node of the invite answers.',
    {
      command: 'Ask your community whether its nodes are running, and for its newest invite.',
      node: 'Start the node. If it is running, see: rookery-node status',
      page: 'Ask your community whether its nodes are running, and for its newest invite.',
    },
  ],
  'node-silent': [
    'This node does not answer.',
    {
      command: tellOperators,
      node: 'Its operator should start it, or see: rookery-node status',
      page: tellOperators,
    },
  ],
  'node-address-unknown': [
    'The address of this node is unknown. It may be offline.',
    tellOperators,
  ],
  'node-clock': [
    'The clocks of this device and the node differ.',
    'Check the time of this device. If it is right, tell the operators.',
  ],
  'node-invalid': [
    'An answer has failed verification.',
    'Ask your community for its newest invite. If you have that one, tell the operators.',
  ],
  'node-refused': ['The request was not answered as expected.', tellOperators],
  'federation-recovery': [
    'The federation was recovered after it lost its quorum.',
    {
      command: 'Review the recovery: rookery federation',
      node: 'Review the recovery: rookery-node status',
      page: 'Review the notice above your chats, or open a new invite of your community.',
    },
  ],
  'lookup-outdated': [
    'No node can prove that its answer is recent. Too few members may be online.',
    tellOperators,
  ],
  'lookup-unsupported': [
    'Too many members run a version that cannot confirm answers.',
    'Ask the operators to upgrade.',
  ],
  'earlier-failure': ['An earlier check has failed.'],
} as const satisfies Record<string, readonly [cause: string, remedy?: Remedy]>

/** The stable code of the reason why a check has not passed. */
export type CheckCode = keyof typeof advice

export function adviceFor(
  code: CheckCode,
  program: Program,
): { readonly cause: string; readonly remedy: string | undefined } {
  const [cause, remedy]: readonly [string, Remedy?] = advice[code]
  return { cause, remedy: typeof remedy === 'object' ? remedy[program] : remedy }
}
