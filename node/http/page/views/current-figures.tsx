/** The dashboard section that shows the current figures. */
import { figures, mixnet, type Status, status } from '../node-data.js'
import { perSecondRateOverLastSpan } from '../rates.js'
import { formatAgo, formatNumber, shortKey } from './format.js'

const minuteMs = 60_000
const requestRateSpanMs = 5_000

export function CurrentFigures() {
  const all = figures.value
  const last = all.at(-1)
  const connection = mixnet.value
  const replyBlocks = connection?.replyBlocks
  const now = status.value
  const perMinute = (rate: number | undefined) => rate && rate * 60
  return (
    <section aria-labelledby="now">
      <h2 id="now">Now</h2>
      <dl class="figures">
        <LabelledFigure
          name="Members known to vote"
          value={now === undefined ? '–' : `${now.membersVoting} of ${now.members}`}
          more={
            now === undefined || now.quorumCanVote === 'yes' ? undefined : `${now.quorum} needed`
          }
        />
        <CheckpointFigure checkpoint={now?.checkpoint} />
        <LabelledFigure name="Names" value={formatNumber(last?.names)} />
        <LabelledFigure
          name="Registrations per minute"
          value={formatNumber(perMinute(perSecondRateOverLastSpan(all, 'certificates', minuteMs)))}
        />
        <LabelledFigure
          name="Messages per minute"
          value={formatNumber(perMinute(perSecondRateOverLastSpan(all, 'stored', minuteMs)))}
        />
        <LabelledFigure
          name="Requests per second"
          value={formatNumber(perSecondRateOverLastSpan(all, 'requests', requestRateSpanMs))}
        />
        <LabelledFigure
          name="Mailbox space used"
          value={`${formatNumber(last?.mailboxesPercentFull)} %`}
        />
        <LabelledFigure
          name="Outbox space used"
          value={`${formatNumber(last?.outboxPercentFull)} %`}
        />
        <LabelledFigure
          name="Round trip through the mixnet"
          value={last?.roundTripMs == null ? '–' : `${formatNumber(last.roundTripMs)} ms`}
        />
        <LabelledFigure
          name="Gateway"
          value={connection?.gateway == null ? '–' : shortKey(connection.gateway)}
          more={
            connection === undefined || connection.state === 'connected'
              ? undefined
              : connection.state
          }
        />
        {replyBlocks !== undefined && (
          <>
            <LabelledFigure name="Reply blocks" value={formatNumber(replyBlocks.blocks)} />
            <LabelledFigure
              name="Senders of reply blocks"
              value={formatNumber(replyBlocks.senders)}
            />
            <LabelledFigure
              name="Reply block space used"
              value={`${formatNumber((100 * replyBlocks.bytes) / replyBlocks.bytesMax)} %`}
            />
          </>
        )}
      </dl>
      {now?.checkpoint.note !== undefined && <p class="quiet">{now.checkpoint.note}</p>}
    </section>
  )
}

const checkpointProblems: Partial<Record<Status['checkpoint']['state'], string>> = {
  late: 'the next is overdue',
  stale: 'answers are unconfirmed',
}

function CheckpointFigure({
  checkpoint,
}: {
  readonly checkpoint: Status['checkpoint'] | undefined
}) {
  if (checkpoint === undefined) return <LabelledFigure name="Newest checkpoint" value="–" />
  const { state, ageSeconds } = checkpoint
  const none = state === 'stale' ? 'none' : 'none yet'
  return (
    <LabelledFigure
      name="Newest checkpoint"
      value={ageSeconds === null ? none : formatAgo(ageSeconds * 1_000)}
      more={checkpointProblems[state]}
    />
  )
}

interface FigureProps {
  readonly name: string
  readonly value: string
  readonly more?: string | undefined
}

function LabelledFigure({ name, value, more }: FigureProps) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
      {more !== undefined && <dd class="more">{more}</dd>}
    </div>
  )
}
