/** The table of known mix nodes and gateways, with the role, response rate and packet counts of each. */
import { mixNodes } from '../node-data.js'
import { formatNumber, shortKey } from './format.js'
import { HorizontallyScrollingTable } from './wide-table.js'

export function MixNodeTable() {
  const nodes = mixNodes.value?.nodes ?? []
  if (nodes.length === 0) return null
  return (
    <section aria-labelledby="mix-nodes">
      <h2 id="mix-nodes">Mix nodes and gateways</h2>
      <HorizontallyScrollingTable label="Packets of mix nodes and gateways">
        <thead>
          <tr>
            <th scope="col">Node</th>
            <th scope="col">Role</th>
            <th scope="col">Answers</th>
            <th scope="col">Received per second</th>
            <th scope="col">Sent per second</th>
            <th scope="col">Dropped</th>
          </tr>
        </thead>
        <tbody>
          {nodes.map(({ key, role, layer, answersPercent, received, sent, dropped }) => (
            <tr key={key}>
              <th scope="row">
                <code>{shortKey(key)}</code>
              </th>
              <td>{formatRoleAndLayer(role, layer)}</td>
              <td>{answersPercent === null ? '–' : `${answersPercent} %`}</td>
              <td>{formatNumber(received)}</td>
              <td>{formatNumber(sent)}</td>
              <td>{formatNumber(dropped)}</td>
            </tr>
          ))}
        </tbody>
      </HorizontallyScrollingTable>
    </section>
  )
}

function formatRoleAndLayer(role: 'mix' | 'gateway', layer: number | null): string {
  if (layer !== null) return `${role}, layer ${layer}`
  return role === 'mix' ? 'mix, standby' : role
}
