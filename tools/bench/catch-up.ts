/**
 * Benchmarks how fast a member that was offline catches up, and how many bytes it receives for that. Each of the four
 * members is a separate process.
 */

import { copyFileSync } from 'node:fs'
import { defaultCheckpointSettings } from '../../cluster/checkpoints/settings.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { createProcessCluster, type MemberProcess, pollUntil } from './cluster-processes.js'
import { createResultRow, type Row } from './measure.js'
import { beginNextEpoch } from './next-epoch.js'
import { createSignedNames } from './signed-names.js'

const totalNames = 100_000
const missedNames = 1_000
const lateMember = 3

export async function benchCatchUp(): Promise<Row[]> {
  const cluster = await createProcessCluster(4)
  try {
    const stores = cluster.directories.map((directory) => dataPaths(directory).store)
    const [first = '', ...others] = stores
    const lateStore = stores[lateMember] ?? ''
    const names = await createSignedNames(cluster.directories.slice(0, lateMember))
    names.fill(first, totalNames - missedNames)
    const empty = `${lateStore}.empty`
    copyFileSync(lateStore, empty)
    copyFileSync(first, lateStore)
    names.fill(first, missedNames)
    for (const other of others.slice(0, lateMember - 1)) copyFileSync(first, other)
    for (const [member, store] of stores.slice(0, lateMember).entries()) names.own(member, store)

    const present: MemberProcess[] = []
    for (let i = 0; i < lateMember; i++) present.push(await cluster.start(i))
    const measureCatchUp = async () => {
      const member = await cluster.start(lateMember)
      const started = performance.now()
      await pollUntil(async () => (await member.ask('status', {})).certificates === totalNames)
      const seconds = (performance.now() - started) / 1_000
      const cpuUs = ((await member.ask('cpuMs', {})) * 1_000) / totalNames
      const bytes = await member.ask('receivedBytes', {})
      await member.stop()
      return { seconds, bytes, cpuUs }
    }
    const rates = await Promise.all(
      present.slice(0, 2).map((one) => one.ask('verifications', { ms: 2_000 })),
    )
    const signatureSeconds = totalNames / rates.reduce((sum, one) => sum + one, 0)
    const some = await measureCatchUp()
    copyFileSync(empty, lateStore)
    const everything = await measureCatchUp()
    for (const member of present.splice(0)) await member.stop()
    copyFileSync(empty, lateStore)
    await beginNextEpoch(cluster)
    for (let i = 0; i < lateMember; i++) present.push(await cluster.start(i))
    for (const member of present)
      await member.ask('checkpoints', { settings: defaultCheckpointSettings })
    for (const member of present)
      await pollUntil(async () => (await member.ask('status', {})).hasCheckpoint)
    const closed = await measureCatchUp()
    const missing = (count: number) => ({
      beside: { what: 'bytes of what is missing', value: count * names.certificateBytes },
    })
    return [
      createResultRow(
        '1,000 names missed of 100,000: verified and stored after',
        some.seconds,
        's',
        {
          target: { of: 'value', atMost: 2 },
        },
      ),
      createResultRow('  received for them', some.bytes, 'bytes', {
        ...missing(missedNames),
        target: { of: 'ratio', atMost: 3 },
      }),
      createResultRow('100,000 names missed: verified and stored after', everything.seconds, 's', {
        beside: {
          what: 's for their P-256 signatures alone on two cores',
          value: signatureSeconds,
        },
        target: { of: 'value', atMost: 30 },
      }),
      createResultRow('  received for them', everything.bytes, 'bytes', missing(totalNames)),
      createResultRow(
        '  CPU of that member, on all threads, for one of them',
        everything.cpuUs,
        'us',
      ),
      createResultRow(
        '100,000 names of a closed epoch: verified and stored after',
        closed.seconds,
        's',
        {
          beside: { what: 's in the current epoch', value: everything.seconds },
        },
      ),
    ]
  } finally {
    await cluster.close()
  }
}
