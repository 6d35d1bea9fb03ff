/**
 * Tests docker-compose.cluster.yml on a real container engine, as users run it: built, partitioned, killed and taken
 * down. The same image then runs as a server behind Caddy.
 */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { containing, matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'
import { clusterOf } from './cluster.js'
import { runOrThrow, until } from './commands.js'
import { findEngine, nodeImage } from './engine.js'
import { checkServer } from './server.js'

const nodes = ['node-1', 'node-2', 'node-3', 'node-4'] as const
const quorum = 3
const project = `rookery-test-${process.pid}`
const image = `rookery:0.0.0-test.${process.pid}`
// A separate loopback address, so that the ports do not collide with a cluster that already runs on this machine.
const publishAddress = `127.${1 + (process.pid % 250)}.${1 + (Math.floor(process.pid / 250) % 250)}.1`
const engine = await findEngine()
const skip = engine.present ? false : engine.reason

t.test('the cluster runs in containers', { skip }, async (t) => {
  if (!engine.present) return
  const cluster = clusterOf({
    project,
    environment: {
      NODE_IMAGE: nodeImage,
      ROOKERY_IMAGE: image,
      ROOKERY_PUBLISH_ADDRESS: publishAddress,
    },
  })
  t.comment(`engine: ${engine.version}`)
  const home = mkdtempSync(join(tmpdir(), 'rookery-containers-'))
  t.teardown(async () => {
    rmSync(home, { recursive: true, force: true })
    await cluster.down('--volumes', '--timeout', '5')
    await runOrThrow('docker', ['image', 'rm', '--force', image])
    await engine.stop()
  })
  const timed = async <Result>(what: string, doing: () => Promise<Result>): Promise<Result> => {
    const startedMs = performance.now()
    try {
      return await doing()
    } finally {
      t.comment(`took: ${((performance.now() - startedMs) / 1_000).toFixed(1)} s  ${what}`)
    }
  }

  /** Starts the cluster. This avoids `--wait`, which gives up on a node that had to be restarted. */
  const up = async () => {
    await cluster.compose(['up', '--detach'], { secondsMax: 300 })
    for (const node of nodes) await cluster.untilHealth(node, 'healthy')
  }

  /**
   * Runs the client service, which registers a name at one node and looks it up at another, from two data directories.
   */
  const registerAndLookUp = async (name: string, at: string, from: string) => {
    const { stdout } = await timed(`'${name}' registered at ${at}, looked up at ${from}`, () =>
      cluster.compose(
        ['run', '--rm', '--no-deps', '-T', 'client', 'register-and-look-up', name, at, from],
        { secondsMax: 300 },
      ),
    )
    const [registered, lookedUp] = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
    const { invite } = JSON.parse(
      (await cluster.compose(['exec', '-T', from, 'rookery-node', 'invite', '--json'])).stdout,
    )
    matches(t, registered, { ok: true, verified: true, certifiedBy: { quorum } })
    t.ok(registered.certifiedBy.votes >= quorum, 'a quorum certified it')
    matches(t, lookedUp, {
      ok: true,
      verified: true,
      status: 'held',
      ownerKey: registered.ownerKey,
    })
    t.ok(invite.split(',')[0].includes(lookedUp.node), `${from} answered`)
  }

  try {
    await timed('build', () => cluster.compose(['build'], { secondsMax: 840 }))
    await timed('up, until all are healthy', up)
    t.equal(await cluster.inspect('genesis', '{{.State.ExitCode}}'), '0', 'genesis is through')
    const founded = await cluster.status('node-1')
    await checkConfinement()
    const listed = await cluster.compose([
      'exec',
      '-T',
      'node-3',
      'rookery-node',
      'mixnet',
      'list',
      '--json',
    ])
    t.equal(
      JSON.parse(listed.stdout).nodes.length,
      8,
      'a node is the nym-api of mixes and gateways',
    )

    await registerAndLookUp('alice', 'node-1', 'node-4')

    await t.test(
      'programs and browsers outside of containers use the published mixnet',
      async (t) => {
        const { stdout: invite } = await cluster.compose([
          'exec',
          '-T',
          'node-2',
          'rookery-node',
          'invite',
        ])
        const rookery = fileURLToPath(repositoryFile('dist/client/cli/main.js'))
        const client = (...args: string[]) =>
          execFileSync(
            process.execPath,
            [rookery, '--home', join(home, 'visitor'), ...args, '--json'],
            {
              encoding: 'utf8',
              stdio: 'pipe',
            },
          )
        const api = `http://${publishAddress}:8900/api`
        const gateways = await fetch(`${api}/v2/unstable/nym-nodes/skimmed`)
        const addresses = new Set((await gateways.text()).match(/\d+(\.\d+){3}/g))
        t.strictSame([...addresses], [publishAddress], 'no address of a container comes out')
        client('init', '--mixnet', 'local', '--mixnet-api', api, '--invite', invite.trim())
        matches(t, JSON.parse(client('lookup', 'alice')), { ok: true, verified: true })

        const ask = () =>
          fetch(`http://${publishAddress}:7480/configuration.json`).then(
            (response) => response.json(),
            () => undefined,
          )
        const page = await until('the chat page', ask, (found) => found !== undefined)
        matches(t, page, {
          mixnet: { kind: 'local', apiUrl: api },
          invite: containing(`rookery:${founded.federationId}@`),
        })

        const token = readFileSync(repositoryFile('tools/docker/dashboard-token.example'), 'utf8')
        const authorization = `Bearer ${token.trim()}`
        const dashboard = `http://${publishAddress}:7481/api/presence`
        matches(t, await fetch(dashboard), { status: 401 })
        const known = await fetch(dashboard, { headers: { authorization } })
        t.equal((await known.json()).nodes.length, nodes.length)
      },
    )

    await cluster.disconnect('node-4')
    await registerAndLookUp('bob', 'node-1', 'node-2')
    await timed('node-4, cut off, is unhealthy', () => cluster.untilHealth('node-4', 'unhealthy'))
    t.equal(await cluster.health('node-1'), 'healthy', 'the others go on')
    await cluster.connect('node-4')
    await timed('node-4, reconnected, has caught up', () =>
      cluster.untilCaughtUp('node-4', 'node-1'),
    )
    await timed('node-4 is healthy', () => cluster.untilHealth('node-4', 'healthy'))

    // node-1 serves the nym-api that clients ask first.
    await cluster.compose(['kill', 'node-1'])
    await registerAndLookUp('carol', 'node-2', 'node-4')
    await cluster.compose(['start', 'node-1'])
    await timed('node-1, killed, is healthy', () => cluster.untilHealth('node-1', 'healthy'))
    await timed('node-1 has caught up', () => cluster.untilCaughtUp('node-1', 'node-3'))
    await registerAndLookUp('dave', 'node-4', 'node-1')

    await timed('down, and up again', async () => {
      await cluster.down()
      await up()
    })
    const again = await cluster.status('node-2')
    t.equal(again.federationId, founded.federationId, 'genesis changed nothing')
    t.equal(again.names, 4, 'the volumes kept every name')

    await timed('down --volumes', () => cluster.down('--volumes'))
    t.strictSame(await cluster.leftovers(), [], 'nothing is left')
  } catch (error) {
    const logs = await cluster.compose(['logs', '--no-color', '--tail', '40'])
    t.comment(logs.said.replaceAll('\u001b[2K', ''))
    throw error
  }

  await t.test('one settings file runs a server with https and backups', (t) =>
    checkServer(t, image),
  )

  async function checkConfinement() {
    const sh = (script: string) => cluster.compose(['exec', '-T', 'node-1', 'sh', '-c', script])
    t.equal((await sh('id -un')).stdout.trim(), 'node', 'an unprivileged user')
    const touched = await sh('touch /opt/rookery/x 2>/dev/null || echo refused')
    t.equal(touched.stdout.trim(), 'refused', 'a system that it cannot change')
    const open = await sh('grep --files-without-match \'"sealed"\' /var/lib/rookery/*.key || true')
    t.equal(open.stdout.trim(), '', 'no key without the passphrase')
  }
})
