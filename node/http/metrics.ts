/**
 * The Prometheus metrics. No label contains a user name, a sender or a key, except for the keys of federation members.
 */
import { Counter, collectDefaultMetrics, Gauge, Registry } from 'prom-client'
import { exactStatsDevicesMin } from './limits.js'
import type { HttpDataSource } from './responses.js'

/** A metric's value: a single number, or one number per label value. */
type MetricValue = number | Readonly<Record<string, number>> | undefined

interface MetricDefinition {
  readonly help: string
  readonly label?: string
  /** Set for a counter, which only grows from 0 at startup. Other metrics are gauges. */
  readonly isCounter?: true
  /**
   * Set if the metric reflects user activity, which is rounded and delayed while few devices are logged in
   * (coarse-stats.ts).
   */
  readonly isUserActivity?: true
  readonly measure: (source: MetricInput) => MetricValue
}

type MetricInput = ReturnType<HttpDataSource['status']> & { readonly healthy: boolean }

/** Returns the first eight digits of a node key, which is how `status` shows it. */
const shortKey = (nodeKey: string) => nodeKey.slice(0, 8)

const metrics: Readonly<Record<string, MetricDefinition>> = {
  rookery_healthy: {
    help: 'Whether the node is healthy',
    measure: ({ healthy }) => Number(healthy),
  },
  rookery_warnings: {
    help: 'Number of warnings in /api/status',
    measure: ({ warnings }) => warnings.length,
  },
  rookery_files_damaged: {
    help: 'Number of files in the data directory that need a repair',
    measure: ({ files }) => files.damaged.length,
  },
  rookery_files_lost: {
    help: 'Number of files that were missing or empty when the node started',
    measure: ({ files }) => files.lost.length,
  },
  rookery_backup_failed: {
    help: 'Whether the last attempt at a backup failed',
    measure: ({ backup }) => Number(backup.failure !== null),
  },
  rookery_backup_timestamp_seconds: {
    help: 'Time of the last verified backup; missing if there is none',
    measure: ({ backup }) =>
      backup.madeAt === null ? undefined : Date.parse(backup.madeAt) / 1_000,
  },
  rookery_info: {
    help: 'Version of the program',
    label: 'version',
    measure: ({ version }) => ({ [version]: 1 }),
  },
  rookery_epoch: {
    help: 'Current epoch',
    measure: ({ epoch }) => epoch,
  },
  rookery_members: { help: 'Number of members', measure: ({ members }) => members },
  rookery_quorum_can_vote: {
    help: 'Whether a quorum of the members that this node reaches can vote; missing while unknown',
    measure: ({ quorumCanVote }) =>
      quorumCanVote === 'unknown' ? undefined : Number(quorumCanVote === 'yes'),
  },
  rookery_recovery_pending: {
    help: 'Whether this node has stopped voting for a recovery that it has not installed',
    measure: ({ pendingRecovery }) => Number(pendingRecovery !== undefined),
  },
  rookery_member_can_vote: {
    help: 'Whether a member can vote, including this one; missing while unknown',
    label: 'member',
    measure: ({ nodeKey, votingState, peers }) =>
      Object.fromEntries(
        [{ nodeKey, voting: votingState }, ...peers].flatMap(({ nodeKey, voting }) =>
          voting === null || voting === 'unknown'
            ? []
            : [[shortKey(nodeKey), Number(voting === 'yes')]],
        ),
      ),
  },
  rookery_names: {
    help: 'Names that were ever registered',
    measure: ({ names }) => names,
  },
  rookery_certificates: {
    help: 'Decided registrations',
    measure: ({ certificates }) => certificates,
  },
  rookery_names_undecided: {
    help: 'Registrations that are being decided',
    measure: ({ undecided }) => undecided,
  },
  rookery_names_missing: {
    help: 'Missing registrations',
    measure: ({ lag }) => lag,
  },
  rookery_synced: {
    help: 'Whether a quorum of members has the same names',
    measure: ({ synced }) => Number(synced),
  },
  rookery_checkpoint_age_seconds: {
    help: 'Age of the newest checkpoint, which clients accept up to 600; missing while there is none',
    measure: ({ checkpoint }) => checkpoint.ageSeconds ?? undefined,
  },
  rookery_checkpoint_overdue: {
    help: 'Whether the node should have a newer checkpoint; 0 just after a start, and until a quorum has upgraded',
    measure: ({ checkpoint: { state } }) => Number(state === 'late' || state === 'stale'),
  },
  rookery_member_agrees: {
    help: 'Whether another member has the same names',
    label: 'member',
    measure: ({ peers }) =>
      Object.fromEntries(
        peers.flatMap(({ member, nodeKey, agrees }) =>
          member === null ? [] : [[shortKey(nodeKey), Number(agrees === true)]],
        ),
      ),
  },
  rookery_member_silence_seconds: {
    help: 'Time since the last message of another member; missing after a minute',
    label: 'member',
    measure: ({ peers }) =>
      Object.fromEntries(
        peers.flatMap(({ member, nodeKey, lagMs }) =>
          member === null || lagMs === null ? [] : [[shortKey(nodeKey), lagMs / 1_000]],
        ),
      ),
  },
  rookery_members_exposed: {
    help: 'Dishonest members of this epoch',
    measure: ({ exposed }) => exposed.length,
  },
  rookery_forgeries_seen: {
    help: 'Forged certificates, orders and manifests that were refused or discarded since the start',
    measure: ({ forgeries }) => forgeries.seen,
  },
  rookery_names_broken: {
    help: 'Stored names with a registration that does not follow from the one before',
    measure: ({ forgeries }) => forgeries.brokenNames,
  },
  rookery_evidence: {
    help: 'Proofs against dishonest members, of all epochs',
    measure: ({ evidence }) => evidence,
  },
  rookery_mixnet_reachable: {
    help: 'Whether clients can reach the node',
    measure: ({ reachability }) => Number(reachability.reachableSince !== null),
  },
  rookery_mixnet_round_trip_seconds: {
    help: 'Round trip of the last test message',
    measure: ({ reachability: { roundTripMs } }) =>
      roundTripMs === null ? undefined : roundTripMs / 1_000,
  },
  rookery_mixnet_probes_total: {
    help: 'Test messages of the node to itself',
    label: 'end',
    isCounter: true,
    measure: ({ reachability: { probesSent, probesLost } }) => ({
      sent: probesSent,
      lost: probesLost,
    }),
  },
  rookery_own_mixnet_nodes: {
    help: "Mix nodes and gateways of the federation's own mixnet, if this node manages it",
    label: 'state',
    measure: ({ ownMixnet }) =>
      ownMixnet && {
        answering: ownMixnet.nodes - ownMixnet.failing,
        failing: ownMixnet.failing,
      },
  },
  rookery_sessions: {
    help: 'Devices that are logged in',
    isUserActivity: true,
    measure: ({ sessions }) => sessions,
  },
  rookery_responder_active: {
    help: 'Whether the responder runs, or else the SDK has replaced it; missing with other transports',
    measure: ({ responder }) => responder && Number(responder.fallbackReason === undefined),
  },
  rookery_reply_blocks: {
    help: "Reply blocks in the responder's SURB table",
    isUserActivity: true,
    measure: ({ responder }) => responder?.replyBlocks?.blocks,
  },
  rookery_reply_block_senders: {
    help: "Senders in the responder's SURB table",
    isUserActivity: true,
    measure: ({ responder }) => responder?.replyBlocks?.senders,
  },
  rookery_reply_block_bytes: {
    help: "Estimated memory of the responder's SURB table",
    isUserActivity: true,
    measure: ({ responder }) => responder?.replyBlocks?.bytes,
  },
  rookery_reply_blocks_removed_total: {
    help: "Reply blocks that have left the responder's SURB table, by reason",
    label: 'reason',
    isCounter: true,
    isUserActivity: true,
    measure: ({ responder }) => {
      const table = responder?.replyBlocks
      return table && { used: table.used, expired: table.expired, evicted: table.evicted }
    },
  },
  rookery_requests_total: {
    help: 'Requests by result',
    label: 'end',
    isCounter: true,
    isUserActivity: true,
    measure: ({ requests: { answers, refusals, repeats }, unanswered }) => ({
      answered: answers,
      refused: refusals,
      repeated: repeats,
      unanswered,
    }),
  },
  rookery_frames_dropped_total: {
    help: 'Dropped frames by reason',
    label: 'reason',
    isCounter: true,
    measure: ({ requests }) => ({ ...requests.dropped }),
  },
  rookery_mailbox_messages: {
    help: 'Stored messages for recipients',
    isUserActivity: true,
    measure: ({ messages }) => messages.waiting,
  },
  rookery_mailbox_bytes: {
    help: 'Size of the stored messages',
    isUserActivity: true,
    measure: ({ messages }) => messages.bytes,
  },
  rookery_mailbox_full_ratio: {
    help: 'Fraction of the space used for messages, 1: full',
    measure: ({ messages }) => messages.percentFull / 100,
  },
  rookery_messages_total: {
    help: 'Messages for names with this home node',
    label: 'end',
    isCounter: true,
    isUserActivity: true,
    measure: ({ messages: { stored, refused } }) => ({ stored, refused }),
  },
  rookery_shelf_files: {
    help: 'Stored files for recipients',
    isUserActivity: true,
    measure: ({ shelf }) => shelf.files,
  },
  rookery_shelf_bytes: {
    help: 'Size of the stored files',
    isUserActivity: true,
    measure: ({ shelf }) => shelf.bytes,
  },
  rookery_shelf_full_ratio: {
    help: 'Fraction of the space used for files, 1: full',
    measure: ({ shelf }) => shelf.percentFull / 100,
  },
  rookery_push_addresses: {
    help: 'Push addresses that this node notifies',
    isUserActivity: true,
    measure: ({ rings }) => rings.addresses,
  },
  rookery_rings_total: {
    help: 'Push notifications by result',
    label: 'end',
    isCounter: true,
    isUserActivity: true,
    measure: ({ rings }) => ({ taken: rings.rung, failed: rings.failed }),
  },
  rookery_outbox_messages: {
    help: 'Messages that wait for other nodes',
    isUserActivity: true,
    measure: ({ messages }) => messages.outbox.queued,
  },
  rookery_outbox_full_ratio: {
    help: 'Fraction of the space used for messages to other nodes, 1: full',
    measure: ({ messages }) => messages.outbox.percentFull / 100,
  },
  rookery_relayed_messages_total: {
    help: 'Messages to names with other home nodes',
    label: 'end',
    isCounter: true,
    isUserActivity: true,
    measure: ({ messages: { outbox } }) => ({
      delivered: outbox.delivered,
      expired: outbox.expired,
    }),
  },
}

export interface PrometheusExporter {
  readonly contentType: string
  text(): Promise<string>
}

export function createPrometheusExporter(
  source: Pick<HttpDataSource, 'status' | 'health'>,
): PrometheusExporter {
  const registry = new Registry()
  collectDefaultMetrics({ register: registry })
  const updates = Object.entries(metrics).map(([name, metric]) =>
    registerMetricAndGetUpdater(registry, name, metric),
  )
  return {
    contentType: registry.contentType,
    async text() {
      const now = { ...source.status(), healthy: source.health().healthy }
      for (const update of updates) update(now)
      return registry.metrics()
    },
  }
}

function registerMetricAndGetUpdater(
  registry: Registry,
  name: string,
  metric: MetricDefinition,
): (now: MetricInput) => void {
  const { label, measure, isCounter, isUserActivity } = metric
  const help = isUserActivity
    ? `${metric.help}. With fewer than ${exactStatsDevicesMin} devices logged in: in steps, and up to twenty minutes late`
    : metric.help
  const labelNames = label === undefined ? [] : [label]
  const settings = { name, help, labelNames, registers: [registry] }
  const collector = isCounter ? new Counter(settings) : new Gauge(settings)
  return (now) => {
    // Reset first, so that a member that has left or a value that is unknown is no longer reported.
    collector.reset()
    const measured = measure(now)
    if (measured === undefined && label === undefined) collector.remove()
    if (typeof measured === 'number') collector.inc(measured)
    else if (label !== undefined) {
      for (const [value, amount] of Object.entries(measured ?? {}))
        collector.inc({ [label]: value }, amount)
    }
  }
}
