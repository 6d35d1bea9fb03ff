import { presence, type Status, status, unreachableSinceMs } from '../node-data.js'
import { ContestedNamesSection } from './contested.js'
import { CurrentFigures } from './current-figures.js'
import { formatTime, shortKey } from './format.js'
import { MembersSection } from './members.js'
import { MixNodeTable } from './mix-node-table.js'
import { LastHourPlots } from './plots.js'
import { ProposalsSection } from './proposals.js'
import { QualityMatrix } from './quality-matrix.js'
import { SuspensionsSection } from './suspensions.js'

export function Dashboard() {
  const now = status.value
  const self = presence.value?.nodes.find(({ isSelf }) => isSelf)
  const silent = unreachableSinceMs.value
  return (
    <>
      <header>
        <img src="icon.svg" alt="" />
        <h1>Node {self === undefined ? '' : shortKey(self.nodeKey)}</h1>
        {now !== undefined && (
          <p>
            Version {now.version}, epoch {now.epoch}, {now.role}
          </p>
        )}
        <a href="api/">API</a>
      </header>
      <main>
        {silent !== undefined && (
          <p role="alert" class="notice">
            The node has not answered since {formatTime(silent)}. This page shows its last known
            status.
          </p>
        )}
        {now !== undefined && (
          <>
            <Summary now={now} />
            {now.warnings.length > 0 && (
              <section aria-labelledby="warnings">
                <h2 id="warnings">Warnings</h2>
                <ul class="warnings">
                  {now.warnings.map((warning) => (
                    <li key={warning}>{warning}</li>
                  ))}
                </ul>
              </section>
            )}
          </>
        )}
        <CurrentFigures />
        <MembersSection />
        <ProposalsSection />
        <SuspensionsSection />
        <ContestedNamesSection />
        <LastHourPlots />
        <QualityMatrix />
        <MixNodeTable />
      </main>
    </>
  )
}

/**
 * Shows the node's condition. It is green only if the node is healthy, no checkpoint is overdue, and a quorum is known to
 * be able to vote.
 */
function Summary({ now }: { readonly now: Status }) {
  const isOverdue = now.checkpoint.state === 'late' || now.checkpoint.state === 'stale'
  const isFit = now.healthy && !isOverdue && now.pendingRecovery === undefined
  const { mark, style } = summaryStyles[isFit ? now.quorumCanVote : 'no']
  const { quorumReason, warnings } = now
  return (
    <>
      <p role="status" class={style}>
        <span aria-hidden="true">{mark}</span> {now.summary}
      </p>
      {quorumReason !== undefined && !warnings.includes(quorumReason) && <p>{quorumReason}</p>}
    </>
  )
}

const summaryStyles = {
  yes: { mark: '✓', style: 'summary good' },
  no: { mark: '!', style: 'summary bad' },
  unknown: { mark: '?', style: 'summary' },
} as const
