# Prometheus alert rules for one Muster cluster that is scraped as the job "muster".
# docs/guides/monitor.md explains what to do about each alert.
groups:
  - name: muster
    rules:
      - alert: MusterNoPeerReady
        expr: absent(muster_ready{job="muster"} == 1)
        for: 1m
        labels: {severity: critical, job: muster}
        annotations:
          summary: "No Muster peer is ready, so Slack's requests fail."

      - alert: MusterSocketModeDown
        expr: max by (job) (muster_socket_mode_state{state="connected"}) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No Muster peer has a Socket Mode connection to Slack."

      - alert: MusterDataLost
        expr: increase(muster_corruption_lost_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has corrupt data that no other peer could repair."

      - alert: MusterAlertsUnattended
        expr: max by (job) (muster_alerts_unattended) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Firing alerts have reached nobody, or nobody has answered them."

      # A failure is harmless if another peer or a retry then succeeds.
      - alert: MusterProviderFailing
        expr: >-
          sum by (job, provider) (increase(muster_provider_attempts_failed_total[10m])) > 0
          unless sum by (job, provider) (increase(muster_provider_messages_sent_total[10m])) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No peer can send pages by {{ $labels.provider }}."

      - alert: MusterPagesUndelivered
        expr: sum by (job, provider) (increase(muster_provider_messages_undelivered_total[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A message that was accepted for {{ $labels.provider }} did not arrive."

      # Prometheus 3 stores the bound as "60.0". The margin absorbs the rounding of increase().
      - alert: MusterPagesSlow
        expr: >-
          sum by (job) (increase(muster_page_delay_seconds_count[15m]))
          - sum by (job) (increase(muster_page_delay_seconds_bucket{le=~"60|60.0"}[15m])) > 0.5
        labels: {severity: warning}
        annotations:
          summary: "A page reached its provider more than a minute late."

      - alert: MusterHeartbeatMissing
        expr: max by (job) (muster_heartbeats_missing) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A heartbeat that Muster expects has been missing for 15 minutes."

      - alert: MusterOwnHeartbeatFailing
        expr: >-
          increase(muster_heartbeats_failed_total[5m]) > 0
          unless increase(muster_heartbeats_sent_total[5m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot send its heartbeat to the outside monitor."

      - alert: MusterPeerDown
        expr: up{job="muster"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}."

      - alert: MusterPeerNotReady
        expr: muster_ready == 0 unless muster_draining == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready and was not drained."

      - alert: MusterPeerUnreachable
        expr: muster_peer_alive == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reach peer {{ $labels.peer }}."

      - alert: MusterReplicationLag
        expr: muster_peer_lag_seconds > 60 and muster_peer_alive == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Peer {{ $labels.peer }} is more than a minute behind {{ $labels.instance }}."

      - alert: MusterStoreReadOnly
        expr: muster_read_only == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot write to its store."

      - alert: MusterDiskLow
        expr: >-
          muster_disk_free_bytes - muster_disk_reserve_bytes
          < clamp_max(0.1 * muster_disk_bytes, 5 * 1024 ^ 3)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is running out of disk space."

      - alert: MusterCorruptionFound
        expr: increase(muster_corruption_found_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} found corrupt data on its disk."

      - alert: MusterDescriptorsLow
        expr: muster_descriptors > 0.8 * muster_descriptors_max
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses more than 80% of its file descriptors."

      - alert: MusterClockSkew
        expr: abs(muster_clock_ahead_seconds) > 30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} is more than 30 seconds off Slack's."

      - alert: MusterPeerClocksDiffer
        expr: abs(muster_peer_clock_ahead_seconds) > 30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clocks of {{ $labels.instance }} and {{ $labels.peer }} differ."

      - alert: MusterSecretMismatch
        expr: muster_peer_secret_mismatch == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} and peer {{ $labels.peer }} have different secrets."

      - alert: MusterSignaturesRejected
        expr: >-
          increase(muster_slack_forged_total[15m]) > 3
          unless increase(muster_slack_commands_total[15m])
          + increase(muster_slack_events_total[15m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects the signature of every Slack request."

      - alert: MusterConfigReloadFailed
        expr: muster_config_reload_failed == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} could not reload its configuration."

      - alert: MusterBoardsStale
        expr: muster_boards_waiting > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has boards that are out of date."

      - alert: MusterChannelsWaiting
        expr: max by (job) (muster_channel_wait_seconds) > 300
        labels: {severity: warning}
        annotations:
          summary: "An incident has waited more than 5 minutes for its Slack channel."

      # A series begins with the first refusal, which increase() does not see.
      - alert: MusterAlertsRefused
        expr: >
          increase(muster_alert_deliveries_refused_total[1h]) > 0
          or (muster_alert_deliveries_refused_total
              unless muster_alert_deliveries_refused_total offset 1h)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refused alerts from {{ $labels.token }}: {{ $labels.cause }}."

      - alert: MusterWebhookEventsLost
        expr: increase(muster_webhooks_given_up_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} gave up delivering webhook events."

      # All peers report the same value.
      - alert: MusterPersonaFileFailing
        expr: max by (job) (muster_persona_file_failing + muster_persona_file_problems) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The followed users.json is not applied completely."

      - alert: MusterStatusPageStale
        expr: max by (job) (muster_status_incidents_stale) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The status page shows an open incident without a recent update."

      - alert: MusterStatusCopyFailing
        expr: muster_status_copy_failing == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot update the status page's copy in S3."

      - alert: MusterBackupFailing
        expr: muster_backup_failing == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Scheduled backups of {{ $labels.instance }} are failing."

      - alert: MusterBackupOverdue
        expr: >-
          time() - muster_backup_last_success_timestamp_seconds
          > 2 * muster_backup_interval_seconds
          and muster_backup_interval_seconds > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has made no backup for two intervals."
