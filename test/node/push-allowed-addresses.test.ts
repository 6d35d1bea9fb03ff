/**
 * Tests which addresses a node may send push requests to. Clients choose the addresses, and must not be able to make
 * the node contact other hosts. These tests open no connections.
 */
import t from 'tap'
import {
  classifyPushAddress,
  createPublicLookup,
  isPublicAddress,
} from '../../node/push/allowed-addresses.js'

const named = ['http://127.0.0.1:8080']

t.test(
  'allows the push services of browsers, and services that the operator configures',
  async (t) => {
    const right = [
      'https://fcm.googleapis.com/fcm/send/abc:def',
      'https://jmt17.google.com/fcm/send/abc',
      'https://updates.push.services.mozilla.com/wpush/v2/abc',
      'https://web.push.apple.com/abc',
      'https://wns2-par02p.notify.windows.com/w/?token=abc%2b',
    ]
    for (const address of right) t.equal(classifyPushAddress(address, []), 'public', address)
    t.equal(classifyPushAddress('http://127.0.0.1:8080/send', named), 'named')
    const wrong = [
      'no address',
      'http://fcm.googleapis.com/fcm/send/abc',
      'https://fcm.googleapis.com:8443/fcm/send/abc',
      'https://somebody:secret@fcm.googleapis.com/fcm/send/abc',
      'https://fcm.googleapis.com.example.org/fcm/send/abc',
      'https://examplepush.apple.com.example.org/',
      'https://mail.google.com/',
      'https://127.0.0.1/',
      'http://127.0.0.1:8081/send',
      'http://127.0.0.1:8080@example.org/',
      'blob:http://127.0.0.1:8080/send',
    ]
    for (const address of wrong) t.equal(classifyPushAddress(address, named), undefined, address)
  },
)

t.test('treats loopback, private and reserved IP addresses as not public', async (t) => {
  const isOutside = ['142.250.1.95', '17.253.1.1', '2a00:1450:4001::5f', '2620:149::1']
  for (const address of isOutside) t.equal(isPublicAddress(address), true, address)
  const isInside = [
    ...['0.0.0.0', '10.1.2.3', '100.64.0.1', '127.0.0.1', '169.254.169.254', '172.31.0.1'],
    ...['192.168.1.1', '198.18.0.1', '224.0.0.1', '255.255.255.255'],
    ...['::', '::1', '::ffff:127.0.0.1', 'fc00::1', 'fe80::1', 'fd00:ec2::254', 'ff02::1'],
    ...['64:ff9b::7f00:1', '2002:7f00:1::', '2001:db8::1', '2001::1'],
  ]
  for (const address of isInside) t.equal(isPublicAddress(address), false, address)
})

t.test('resolves a host name to public addresses only', async (t) => {
  const found = [
    { address: '10.0.0.1', family: 4 },
    { address: '142.250.1.95', family: 4 },
    { address: '2a00:1450:4001::5f', family: 6 },
  ]
  const ask = (answers: typeof found, options: object) =>
    new Promise((resolve) => {
      const lookup = createPublicLookup((_host, _options, done) => done(null, answers))
      lookup('push.example', options, (error, ...rest) => resolve(error?.message ?? rest))
    })
  t.strictSame(await ask(found, { all: true }), [found.slice(1)])
  t.strictSame(await ask(found, {}), ['142.250.1.95', 4])
  t.strictSame(await ask(found, { family: 6 }), ['2a00:1450:4001::5f', 6])
  t.equal(await ask(found.slice(0, 1), { all: true }), 'push.example has no public address.')
})
