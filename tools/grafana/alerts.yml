# Alert rules for Prometheus: name this file under rule_files. The description of each says what to do.
groups:
  - name: rookery
    rules:
      - alert: RookeryDown
        expr: up{job="rookery"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: The node has stopped, or its port cannot be reached. Check its log.
      - alert: RookeryUnhealthy
        expr: rookery_healthy == 0
        for: 3m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is not healthy"
          description: "`rookery-node health` says what is wrong."
      - alert: RookeryNoQuorum
        expr: rookery_quorum_can_vote == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} reaches no quorum that can vote"
          description: Names and members cannot change. `rookery-node status` says which members cannot vote, and what to do.
      - alert: RookeryRecoveryPending
        expr: rookery_recovery_pending == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has stopped voting for a recovery"
          description: The recovery is not installed on this node. `rookery-node status` says what to do.
      - alert: RookeryMemberCannotVote
        expr: rookery_member_can_vote == 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "Member {{ $labels.member }} cannot vote, as seen from {{ $labels.instance }}"
          description: Repair or replace it while the others still form a quorum. `rookery-node status` says why it cannot vote.
      - alert: RookeryOutOfReach
        expr: rookery_mixnet_reachable == 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "Clients do not reach {{ $labels.instance }} through the mixnet"
          description: "The node tries again by itself. `rookery-node status` says why, and when to move to another gateway."
      - alert: RookeryNamesDiffer
        expr: rookery_synced == 0 and rookery_members > 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has not had the same names as a quorum for 15 minutes"
          description: Check which members it reaches. If it differs from all others, the fault is at this node.
      - alert: RookeryCheckpointOld
        expr: rookery_checkpoint_age_seconds and rookery_checkpoint_overdue == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "The newest checkpoint of {{ $labels.instance }} is {{ $value | humanizeDuration }} old"
          description: From 10 minutes on, clients cannot confirm its answers. `rookery-node status` names the likely cause.
      - alert: RookeryNoCheckpoint
        expr: rookery_checkpoint_overdue == 1 unless rookery_checkpoint_age_seconds
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has no checkpoint"
          description: Clients cannot confirm its answers. `rookery-node status` names the likely cause.
      - alert: RookeryMemberSilent
        expr: rookery_member_agrees unless on (instance, member) rookery_member_silence_seconds
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has not heard from member {{ $labels.member }}"
          description: If other nodes hear from it, the connection between the two is down. Otherwise tell its operator.
      - alert: RookeryEvidence
        expr: rookery_members_exposed > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has proof that a member contradicted itself"
          description: "`rookery-node status` names the member. Agree with the others on removing it."
      - alert: RookeryForgery
        expr: delta(rookery_forgeries_seen[1h]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has refused a forgery"
          description: "Somebody may have old voting keys. `rookery-node status` names the epoch and the sender."
      - alert: RookeryBrokenNames
        expr: rookery_names_broken > 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has stored names that may be forged"
          description: "`rookery-node status` lists them, and the manual has the procedure."
      - alert: RookeryMailboxesFull
        expr: rookery_mailbox_full_ratio > 0.7
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The mailboxes of {{ $labels.instance }} are {{ $value | humanizePercentage }} full"
          description: Raise --mailboxes-megabytes.
      - alert: RookeryShelfFull
        expr: rookery_shelf_full_ratio > 0.7
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The file storage of {{ $labels.instance }} is {{ $value | humanizePercentage }} full"
          description: Raise --shelf-megabytes.
      - alert: RookeryOutboxFull
        expr: rookery_outbox_full_ratio > 0.7
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The outbox of {{ $labels.instance }} is {{ $value | humanizePercentage }} full"
          description: Messages wait for nodes that are down. `rookery-node status` shows which.
      - alert: RookeryOverloaded
        expr: rate(rookery_frames_dropped_total{reason="overloaded"}[10m]) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} drops requests"
          description: The mixnet is too slow for all answers. Run a mirror, and publish its invite too.
      - alert: RookeryMixNodesSilent
        expr: rookery_own_mixnet_nodes{state="failing"} > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} nodes of the federation's own mixnet do not answer {{ $labels.instance }}"
          description: "`rookery-node mixnet list` says which, and why."
      - alert: RookeryFileDamaged
        expr: rookery_files_damaged > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has a damaged file"
          description: "`rookery-node status` names the file and its remedy."
      - alert: RookeryFileLost
        expr: rookery_files_lost > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has started without one of its files"
          description: "`rookery-node status` names the file and its remedy."
      - alert: RookeryBackupFailed
        expr: rookery_backup_failed == 1
        labels: { severity: warning }
        annotations:
          summary: "The last backup of {{ $labels.instance }} failed"
          description: "`rookery-node status` says why. Keep the earlier backups."
      - alert: RookeryBackupOld
        expr: time() - rookery_backup_timestamp_seconds > 26 * 3600
        labels: { severity: warning }
        annotations:
          summary: "The newest backup of {{ $labels.instance }} is over 26 hours old"
          description: "Check the job that runs `rookery-node backup`."
