/** The matrix of round-trip times and losses through the mixnet between each pair of members. */
import { quality } from '../node-data.js'
import { formatNumber } from './format.js'
import { MemberName } from './member-name.js'
import { HorizontallyScrollingTable } from './wide-table.js'

/** The loss above which a cell is marked as bad. A network that is merely busy loses less. */
const badLossPercent = 10

interface PathMeasurement {
  readonly lostPercent: number
  readonly roundTripMs: number | null
}

export function QualityMatrix() {
  const { nodes = [], ways = [] } = quality.value ?? {}
  if (nodes.length === 0) return null
  const keys = nodes.map(({ nodeKey }) => nodeKey)
  return (
    <section aria-labelledby="quality">
      <h2 id="quality">Who reaches whom through the mixnet</h2>
      <p class="quiet">
        Median round trip and lost requests in the last hour. Each row is what one member measured.
        The last row is the median of what the others measured.
      </p>
      <HorizontallyScrollingTable label="Requests between members">
        <thead>
          <tr>
            <th scope="col">From ↓ to →</th>
            {keys.map((to) => (
              <th scope="col" key={to}>
                <MemberName nodeKey={to} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {keys.map((from) => (
            <tr key={from}>
              <th scope="row">
                <MemberName nodeKey={from} />
              </th>
              {keys.map((to) => (
                <PathQualityCell
                  key={to}
                  way={ways.find((way) => way.from === from && way.to === to)}
                />
              ))}
            </tr>
          ))}
          <tr class="all">
            <th scope="row">median</th>
            {nodes.map((node) => (
              <PathQualityCell key={node.nodeKey} way={node} />
            ))}
          </tr>
        </tbody>
      </HorizontallyScrollingTable>
    </section>
  )
}

function PathQualityCell({ way }: { readonly way: PathMeasurement | undefined }) {
  if (way === undefined) return <td class="quiet">–</td>
  const { lostPercent, roundTripMs } = way
  return (
    <td class={lostPercent > badLossPercent ? 'bad' : undefined}>
      {roundTripMs === null ? 'no answer' : `${formatNumber(roundTripMs)} ms`}
      {lostPercent > 0 && roundTripMs !== null && `, ${formatNumber(lostPercent)} % lost`}
    </td>
  )
}
