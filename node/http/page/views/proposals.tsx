/** Lists the open proposals, if there are any. The dashboard only reads: operators approve on the command line. */
import { proposals } from '../node-data.js'
import { MemberName } from './member-name.js'

export function ProposalsSection() {
  const all = proposals.value?.proposals ?? []
  if (all.length === 0) return null
  return (
    <section aria-labelledby="proposals">
      <h2 id="proposals">Proposed changes</h2>
      <ul class="proposals">
        {all.map(({ id, changes, approvedBy, needed, isApprovedHere, notes }) => (
          <li key={id}>
            <strong>{changes.join(' ')}</strong>
            <p>
              {approvedBy.length} of {needed} approvals:{' '}
              {approvedBy.map((nodeKey, i) => (
                <span key={nodeKey}>
                  {i > 0 && ', '}
                  <MemberName nodeKey={nodeKey} />
                </span>
              ))}
              .{' '}
              {isApprovedHere ? (
                'You have approved it.'
              ) : (
                <>
                  To approve it: <code>rookery-node approve {id}</code>
                </>
              )}
            </p>
            {notes.map((note) => (
              <p key={note}>Note: {note}</p>
            ))}
          </li>
        ))}
      </ul>
    </section>
  )
}
