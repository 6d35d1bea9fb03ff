/** The dashboard section that shows the current figures. */
import { figures, mixnet } from '../node-data.js'
import { rateOver } from '../rates.js'
import { numberOf, shortKey } from './values.js'

const minuteMs = 60_000
const secondsMs = 5_000

export function Now() {
  const all = figures.value
  const last = all.at(-1)
  const way = mixnet.value
  const perMinute = (rate: number | undefined) => rate && rate * 60
  return (
    <section aria-labelledby="now">
      <h2 id="now">Now</h2>
      <dl class="figures">
        <Figure name="Names" value={numberOf(last?.names)} />
        <Figure
          name="Registrations per minute"
          value={numberOf(perMinute(rateOver(all, 'certificates', minuteMs)))}
        />
        <Figure
          name="Messages per minute"
          value={numberOf(perMinute(rateOver(all, 'stored', minuteMs)))}
        />
        <Figure name="Requests per second" value={numberOf(rateOver(all, 'requests', secondsMs))} />
        <Figure name="Mailbox space used" value={`${numberOf(last?.mailboxesPercentFull)} %`} />
        <Figure name="Outbox space used" value={`${numberOf(last?.outboxPercentFull)} %`} />
        <Figure
          name="Round trip through the mixnet"
          value={last?.roundTripMs == null ? '–' : `${numberOf(last.roundTripMs)} ms`}
        />
        <Figure
          name="Gateway"
          value={way?.gateway == null ? '–' : shortKey(way.gateway)}
          more={way === undefined || way.state === 'connected' ? undefined : way.state}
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
