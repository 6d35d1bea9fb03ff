import { presence, status, unreachableSinceMs } from '../node-data.js'
import { ContestedNamesSection } from './contested.js'
import { CurrentFigures } from './current-figures.js'
import { formatTime, shortKey } from './format.js'
import { MembersSection } from './members.js'
import { MixNodeTable } from './mix-node-table.js'
import { LastHourPlots } from './plots.js'
import { ProposalsSection } from './proposals.js'
import { QualityMatrix } from './quality-matrix.js'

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
            <p role="status" class={now.healthy ? 'summary good' : 'summary bad'}>
              <span aria-hidden="true">{now.healthy ? '✓' : '!'}</span> {now.summary}
            </p>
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
        <ContestedNamesSection />
        <LastHourPlots />
        <QualityMatrix />
        <MixNodeTable />
      </main>
    </>
  )
}
