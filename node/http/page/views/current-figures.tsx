/** The dashboard section that shows the current figures. */
import { figures, mixnet } from '../node-data.js'
import { rateOver } from '../rates.js'
import { formatNumber, shortKey } from './format.js'

const minuteMs = 60_000
const requestRateSpanMs = 5_000

export function CurrentFigures() {
  const all = figures.value
  const last = all.at(-1)
  const connection = mixnet.value
  const perMinute = (rate: number | undefined) => rate && rate * 60
  return (
    <section aria-labelledby="now">
      <h2 id="now">Now</h2>
      <dl class="figures">
        <Figure name="Names" value={formatNumber(last?.names)} />
        <Figure
          name="Registrations per minute"
          value={formatNumber(perMinute(rateOver(all, 'certificates', minuteMs)))}
        />
        <Figure
          name="Messages per minute"
          value={formatNumber(perMinute(rateOver(all, 'stored', minuteMs)))}
        />
        <Figure
          name="Requests per second"
          value={formatNumber(rateOver(all, 'requests', requestRateSpanMs))}
        />
        <Figure name="Mailbox space used" value={`${formatNumber(last?.mailboxesPercentFull)} %`} />
        <Figure name="Outbox space used" value={`${formatNumber(last?.outboxPercentFull)} %`} />
        <Figure
          name="Round trip through the mixnet"
          value={last?.roundTripMs == null ? '–' : `${formatNumber(last.roundTripMs)} ms`}
        />
        <Figure
          name="Gateway"
          value={connection?.gateway == null ? '–' : shortKey(connection.gateway)}
          more={
            connection === undefined || connection.state === 'connected'
              ? undefined
              : connection.state
          }
        />
      </dl>
    </section>
  )
}

interface FigureProps {
  readonly name: string
  readonly value: string
  readonly more?: string | undefined
}

function Figure({ name, value, more }: FigureProps) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
      {more !== undefined && <dd class="more">{more}</dd>}
    </div>
  )
}
