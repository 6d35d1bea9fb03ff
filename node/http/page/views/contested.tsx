/** Lists the names with competing claims while the members vote on them. */
import { contests, status } from '../node-data.js'

export function ContestedNamesSection() {
  const all = contests.value?.contests ?? []
  const members = status.value?.members ?? 0
  return (
    <section aria-labelledby="contested">
      <h2 id="contested">Contested names</h2>
      {all.length === 0 ? (
        <p class="quiet">No name is contested now.</p>
      ) : (
        <ul class="contests">
          {all.map(({ name, claims, round, step, voters }) => (
            <li key={name}>
              <strong>{name}</strong>: {claims} {claims === 1 ? 'claim' : 'claims'}, round{' '}
              {round + 1}, {step}, {voters} of {members} members have voted
            </li>
          ))}
        </ul>
      )}
    </section>
  )
}
