/** The table of all nodes of the federation that this node knows. */
import { type Presence, presence } from '../node-data.js'
import { formatAgo, formatNumber } from './format.js'
import { MemberName } from './member-name.js'
import { HorizontallyScrollingTable } from './wide-table.js'

type PresentNode = Presence['nodes'][number]

const votingLabels = {
  yes: 'yes',
  'no-key': 'no voting key',
  'old-copy': 'no, old copy',
  waiting: 'not yet',
  unreachable: 'no contact',
  unknown: 'unknown',
} as const

export function MembersSection() {
  const nodes = presence.value?.nodes
  const isByInvitation = nodes?.[0]?.vouched !== undefined
  if (nodes === undefined || (nodes.length < 2 && !isByInvitation && !nodes[0]?.label)) return null
  return (
    <section aria-labelledby="members">
      <h2 id="members">Federation</h2>
      <HorizontallyScrollingTable label="All nodes">
        <thead>
          <tr>
            <th scope="col">Node</th>
            <th scope="col">State</th>
            <th scope="col">Can vote</th>
            <th scope="col">Names</th>
            <th scope="col">Same names</th>
            <th scope="col">Last heard</th>
            <th scope="col">Version</th>
            <th scope="col">Epoch</th>
            {isByInvitation && <th scope="col">Admitted this week</th>}
          </tr>
        </thead>
        <tbody>
          {nodes.map((node) => (
            <NodeTableRow key={node.nodeKey} node={node} />
          ))}
        </tbody>
      </HorizontallyScrollingTable>
    </section>
  )
}

function NodeTableRow({ node }: { readonly node: PresentNode }) {
  const { nodeKey, isSelf, member, connected, voting, agrees, heardMsAgo } = node
  const state = connected ? (node.state ?? 'silent') : 'unreachable'
  return (
    <tr class={isSelf ? 'self' : undefined}>
      <th scope="row">
        <MemberName nodeKey={nodeKey} /> {isSelf ? '(this node)' : member === null && '(mirror)'}
        {node.contact && <bdi class="contact">{node.contact}</bdi>}
      </th>
      <td class={state === 'serving' ? 'good' : 'bad'}>{state}</td>
      <td class={voting === null || voting === 'yes' || voting === 'unknown' ? undefined : 'bad'}>
        {voting === null ? '–' : votingLabels[voting]}
      </td>
      <td>{formatNumber(node.names)}</td>
      <td class={agrees === false ? 'bad' : undefined}>
        {agrees === null ? '–' : agrees ? 'yes' : 'no'}
      </td>
      <td>{isSelf ? '–' : heardMsAgo === null ? 'not recently' : formatAgo(heardMsAgo)}</td>
      <td>{node.version ?? '–'}</td>
      <td>{formatNumber(node.epoch)}</td>
      {node.vouched !== undefined && <td>{formatNumber(node.vouched)}</td>}
    </tr>
  )
}
