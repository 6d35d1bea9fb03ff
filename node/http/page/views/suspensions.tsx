/** Lists the suspended names, if there are any. */
import { suspensions } from '../node-data.js'
import { HorizontallyScrollingTable } from './wide-table.js'

const shownMax = 20

export function SuspensionsSection() {
  const all = suspensions.value?.suspensions ?? []
  if (all.length === 0) return null
  return (
    <section aria-labelledby="suspensions">
      <h2 id="suspensions">Suspended names</h2>
      <HorizontallyScrollingTable label="The latest suspensions">
        <thead>
          <tr>
            <th scope="col">Name</th>
            <th scope="col">Reason</th>
            <th scope="col">Since</th>
          </tr>
        </thead>
        <tbody>
          {all.slice(0, shownMax).map(({ name, reason, sinceMs }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{reason}</td>
              <td>{new Date(sinceMs).toLocaleDateString()}</td>
            </tr>
          ))}
        </tbody>
      </HorizontallyScrollingTable>
      {all.length > shownMax && (
        <p>
          To list all {all.length}: <code>rookery-node suspensions</code>
        </p>
      )}
    </section>
  )
}
