# `promtool test rules` runs these: when an alert comes, and when not.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - { series: 'up{job="rookery", instance="a"}', values: "1 1 0x10" }
      - { series: 'rookery_healthy{instance="a"}', values: "1x3 0x20" }
      - { series: 'rookery_synced{instance="alone"}', values: "0x40" }
      - { series: 'rookery_members{instance="alone"}', values: "1x40" }
      - { series: 'rookery_synced{instance="a"}', values: "0x40" }
      - { series: 'rookery_members{instance="a"}', values: "4x40" }
      - { series: 'rookery_member_agrees{instance="a", member="b"}', values: "1x40" }
      - { series: 'rookery_member_silence_seconds{instance="a", member="b"}', values: "0 30 stale" }
      - { series: 'rookery_own_mixnet_nodes{instance="a", state="failing"}', values: "0x4 2x40" }
      - { series: 'rookery_quorum_can_vote{instance="a"}', values: "1 0 0 1x5 0x30" }
      - { series: 'rookery_quorum_can_vote{instance="unknown"}', values: "0 stale" }
      - { series: 'rookery_member_can_vote{instance="a", member="a"}', values: "1x40" }
      - { series: 'rookery_member_can_vote{instance="a", member="c"}', values: "0x40" }
      - { series: 'rookery_recovery_pending{instance="a"}', values: "0x4 1x30" }
      - { series: 'rookery_checkpoint_age_seconds{instance="a"}', values: "60+60x30" }
      - { series: 'rookery_checkpoint_overdue{instance="a"}', values: "0x4 1x30" }
      - { series: 'rookery_checkpoint_overdue{instance="restarted"}', values: "0 0 1x30" }
      - { series: 'rookery_checkpoint_overdue{instance="not-upgraded"}', values: "0x30" }
      - { series: 'rookery_files_damaged{instance="a"}', values: "0x4 1x10" }
      - { series: 'rookery_files_lost{instance="a"}', values: "0x4 1x10" }
      - { series: 'rookery_backup_failed{instance="a"}', values: "0x4 1x10" }
      - { series: 'rookery_backup_timestamp_seconds{instance="a"}', values: "-93300x10" }
    alert_rule_test:
      - { eval_time: 6m, alertname: RookeryCheckpointOld }
      - eval_time: 7m
        alertname: RookeryCheckpointOld
        exp_alerts:
          - exp_labels: { severity: critical, instance: a }
            exp_annotations:
              summary: The newest checkpoint of a is 8m 0s old
              description: From 10 minutes on, clients cannot confirm its answers. `rookery-node status` names the likely cause.
      - { eval_time: 3m, alertname: RookeryNoCheckpoint }
      - eval_time: 20m
        alertname: RookeryNoCheckpoint
        exp_alerts:
          - exp_labels: { severity: critical, instance: restarted }
            exp_annotations:
              summary: restarted has no checkpoint
              description: Clients cannot confirm its answers. `rookery-node status` names the likely cause.
      - { eval_time: 3m, alertname: RookeryRecoveryPending }
      - eval_time: 6m
        alertname: RookeryRecoveryPending
        exp_alerts:
          - exp_labels: { severity: critical, instance: a }
            exp_annotations:
              summary: a has stopped voting for a recovery
              description: The recovery is not installed on this node. `rookery-node status` says what to do.
      - { eval_time: 7m, alertname: RookeryNoQuorum }
      - eval_time: 15m
        alertname: RookeryNoQuorum
        exp_alerts:
          - exp_labels: { severity: critical, instance: a }
            exp_annotations:
              summary: a reaches no quorum that can vote
              description: Names and members cannot change. `rookery-node status` says which members cannot vote, and what to do.
      - { eval_time: 20m, alertname: RookeryMemberCannotVote }
      - eval_time: 35m
        alertname: RookeryMemberCannotVote
        exp_alerts:
          - exp_labels: { severity: warning, instance: a, member: c }
            exp_annotations:
              summary: Member c cannot vote, as seen from a
              description: Repair or replace it while the others still form a quorum. `rookery-node status` says why it cannot vote.
      - { eval_time: 1m, alertname: RookeryDown }
      - eval_time: 5m
        alertname: RookeryDown
        exp_alerts:
          - exp_labels: { severity: critical, instance: a, job: rookery }
            exp_annotations:
              summary: a does not answer
              description: The node has stopped, or its port cannot be reached. Check its log.
      - { eval_time: 5m, alertname: RookeryUnhealthy }
      - eval_time: 10m
        alertname: RookeryUnhealthy
        exp_alerts:
          - exp_labels: { severity: critical, instance: a }
            exp_annotations:
              summary: a is not healthy
              description: "`rookery-node health` says what is wrong."
      - { eval_time: 10m, alertname: RookeryNamesDiffer }
      - eval_time: 20m
        alertname: RookeryNamesDiffer
        exp_alerts:
          - exp_labels: { severity: warning, instance: a }
            exp_annotations:
              summary: a has not had the same names as a quorum for 15 minutes
              description: Check which members it reaches. If it differs from all others, the fault is at this node.
      - eval_time: 10m
        alertname: RookeryMemberSilent
        exp_alerts:
          - exp_labels: { severity: warning, instance: a, member: b }
            exp_annotations:
              summary: a has not heard from member b
              description: If other nodes hear from it, the connection between the two is down. Otherwise tell its operator.
      - { eval_time: 10m, alertname: RookeryMixNodesSilent }
      - eval_time: 20m
        alertname: RookeryMixNodesSilent
        exp_alerts:
          - exp_labels: { severity: warning, instance: a, state: failing }
            exp_annotations:
              summary: 2 nodes of the federation's own mixnet do not answer a
              description: "`rookery-node mixnet list` says which, and why."
      - { eval_time: 4m, alertname: RookeryFileDamaged }
      - eval_time: 6m
        alertname: RookeryFileDamaged
        exp_alerts:
          - exp_labels: { severity: critical, instance: a }
            exp_annotations:
              summary: a has a damaged file
              description: "`rookery-node status` names the file and its remedy."
      - { eval_time: 4m, alertname: RookeryFileLost }
      - eval_time: 6m
        alertname: RookeryFileLost
        exp_alerts:
          - exp_labels: { severity: warning, instance: a }
            exp_annotations:
              summary: a has started without one of its files
              description: "`rookery-node status` names the file and its remedy."
      - { eval_time: 4m, alertname: RookeryBackupFailed }
      - eval_time: 6m
        alertname: RookeryBackupFailed
        exp_alerts:
          - exp_labels: { severity: warning, instance: a }
            exp_annotations:
              summary: The last backup of a failed
              description: "`rookery-node status` says why. Keep the earlier backups."
      - { eval_time: 4m, alertname: RookeryBackupOld }
      - eval_time: 6m
        alertname: RookeryBackupOld
        exp_alerts:
          - exp_labels: { severity: warning, instance: a }
            exp_annotations:
              summary: The newest backup of a is over 26 hours old
              description: "Check the job that runs `rookery-node backup`."
