# Unit tests of the alert rules, for `promtool test rules`. Samples are one minute apart.
# Instance a has the fault. The other instances must not raise the alert.
rule_files: [../../../node/deploy/prometheus-alerts.yaml]
tests:
  # One ready peer is enough. Peer b fails after 10 minutes.
  - interval: 1m
    input_series:
      - {series: 'muster_ready{job="muster", instance="a"}', values: 0+0x30}
      - {series: 'muster_ready{job="muster", instance="b"}', values: 1+0x9 0+0x20}
    alert_rule_test:
      - {alertname: MusterNoPeerReady, eval_time: 9m}
      - alertname: MusterNoPeerReady
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: critical, job: muster}
            exp_annotations: {summary: "No Muster peer is ready, so Slack's requests fail."}

  # The alert also fires when no peer can be scraped.
  - interval: 1m
    input_series:
      - {series: 'muster_ready{job="muster", instance="a"}', values: 1+0x9 stale}
    alert_rule_test:
      - {alertname: MusterNoPeerReady, eval_time: 9m}
      - alertname: MusterNoPeerReady
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: critical, job: muster}
            exp_annotations: {summary: "No Muster peer is ready, so Slack's requests fail."}

  # One connection is enough.
  - interval: 1m
    input_series:
      - {series: 'muster_socket_mode_state{job="muster", instance="a", state="connected"}', values: 0+0x30}
      - {series: 'muster_socket_mode_state{job="muster", instance="b", state="connected"}', values: 1+0x9 0+0x20}
      - {series: 'muster_socket_mode_state{job="muster", instance="a", state="unreachable"}', values: 1+0x30}
    alert_rule_test:
      - {alertname: MusterSocketModeDown, eval_time: 9m}
      - alertname: MusterSocketModeDown
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: critical, job: muster}
            exp_annotations: {summary: "No Muster peer has a Socket Mode connection to Slack."}

  # A loss before the last hour does not count.
  - interval: 1m
    input_series:
      - {series: 'muster_corruption_lost_total{job="muster", instance="a"}', values: 0+0x9 1+0x20}
      - {series: 'muster_corruption_lost_total{job="muster", instance="b"}', values: 4+0x30}
    alert_rule_test:
      - {alertname: MusterDataLost, eval_time: 9m}
      - alertname: MusterDataLost
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: critical, job: muster, instance: a}
            exp_annotations: {summary: "a has corrupt data that no other peer could repair."}

  # A short restart does not count.
  - interval: 1m
    input_series:
      - {series: 'up{job="muster", instance="a"}', values: 0+0x30}
      - {series: 'up{job="muster", instance="b"}', values: 1+0x3 0+0x2 1+0x9}
    alert_rule_test:
      - {alertname: MusterPeerDown, eval_time: 4m}
      - alertname: MusterPeerDown
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "Prometheus cannot scrape a."}

  # Peer b is drained.
  - interval: 1m
    input_series:
      - {series: 'muster_ready{job="muster", instance="a"}', values: 0+0x30}
      - {series: 'muster_ready{job="muster", instance="b"}', values: 0+0x30}
      - {series: 'muster_ready{job="muster", instance="c"}', values: 1+0x30}
      - {series: 'muster_draining{job="muster", instance="a"}', values: 0+0x30}
      - {series: 'muster_draining{job="muster", instance="b"}', values: 1+0x30}
      - {series: 'muster_draining{job="muster", instance="c"}', values: 0+0x30}
    alert_rule_test:
      - {alertname: MusterPeerNotReady, eval_time: 9m}
      - alertname: MusterPeerNotReady
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "a is not ready and was not drained."}

  - interval: 1m
    input_series:
      - {series: 'muster_peer_alive{job="muster", instance="a", peer="x"}', values: 0+0x30}
      - {series: 'muster_peer_alive{job="muster", instance="b", peer="x"}', values: 1+0x30}
    alert_rule_test:
      - {alertname: MusterPeerUnreachable, eval_time: 4m}
      - alertname: MusterPeerUnreachable
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a, peer: x}
            exp_annotations: {summary: "a cannot reach peer x."}

  # The lag of an unreachable peer is not reported twice.
  - interval: 1m
    input_series:
      - {series: 'muster_peer_lag_seconds{job="muster", instance="a", peer="x"}', values: 90+0x30}
      - {series: 'muster_peer_lag_seconds{job="muster", instance="b", peer="x"}', values: 90+0x30}
      - {series: 'muster_peer_lag_seconds{job="muster", instance="c", peer="x"}', values: 5+0x30}
      - {series: 'muster_peer_alive{job="muster", instance="a", peer="x"}', values: 1+0x30}
      - {series: 'muster_peer_alive{job="muster", instance="b", peer="x"}', values: 0+0x30}
      - {series: 'muster_peer_alive{job="muster", instance="c", peer="x"}', values: 1+0x30}
    alert_rule_test:
      - {alertname: MusterReplicationLag, eval_time: 4m}
      - alertname: MusterReplicationLag
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a, peer: x}
            exp_annotations: {summary: "Peer x is more than a minute behind a."}

  - interval: 1m
    input_series:
      - {series: 'muster_read_only{job="muster", instance="a"}', values: 1+0x30}
      - {series: 'muster_read_only{job="muster", instance="b"}', values: 0+0x30}
    alert_rule_test:
      - {alertname: MusterStoreReadOnly, eval_time: 0m}
      - alertname: MusterStoreReadOnly
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "a cannot write to its store."}

  # The reserve counts as used. Peer c has 5% of a large disk, which is plenty.
  - interval: 1m
    input_series:
      - {series: 'muster_disk_free_bytes{job="muster", instance="a"}', values: 1.2e9+0x30}
      - {series: 'muster_disk_free_bytes{job="muster", instance="b"}', values: 2e9+0x30}
      - {series: 'muster_disk_free_bytes{job="muster", instance="c"}', values: 50e9+0x30}
      - {series: 'muster_disk_reserve_bytes{job="muster", instance="a"}', values: 0.5e9+0x30}
      - {series: 'muster_disk_reserve_bytes{job="muster", instance="b"}', values: 0.5e9+0x30}
      - {series: 'muster_disk_reserve_bytes{job="muster", instance="c"}', values: 0.5e9+0x30}
      - {series: 'muster_disk_bytes{job="muster", instance="a"}', values: 10e9+0x30}
      - {series: 'muster_disk_bytes{job="muster", instance="b"}', values: 10e9+0x30}
      - {series: 'muster_disk_bytes{job="muster", instance="c"}', values: 1000e9+0x30}
    alert_rule_test:
      - {alertname: MusterDiskLow, eval_time: 9m}
      - alertname: MusterDiskLow
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "a is running out of disk space."}

  # Peer b restarts, which resets its counter.
  - interval: 1m
    input_series:
      - {series: 'muster_corruption_found_total{job="muster", instance="a"}', values: 0+0x9 1+0x20}
      - {series: 'muster_corruption_found_total{job="muster", instance="b"}', values: 3+0x9 0+0x20}
    alert_rule_test:
      - {alertname: MusterCorruptionFound, eval_time: 9m}
      - alertname: MusterCorruptionFound
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "a found corrupt data on its disk."}

  - interval: 1m
    input_series:
      - {series: 'muster_descriptors{job="muster", instance="a"}', values: 900+0x30}
      - {series: 'muster_descriptors{job="muster", instance="b"}', values: 700+0x30}
      - {series: 'muster_descriptors_max{job="muster", instance="a"}', values: 1000+0x30}
      - {series: 'muster_descriptors_max{job="muster", instance="b"}', values: 1000+0x30}
    alert_rule_test:
      - {alertname: MusterDescriptorsLow, eval_time: 4m}
      - alertname: MusterDescriptorsLow
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "a uses more than 80% of its file descriptors."}

  # A slow clock counts too.
  - interval: 1m
    input_series:
      - {series: 'muster_clock_ahead_seconds{job="muster", instance="a"}', values: -45+0x30}
      - {series: 'muster_clock_ahead_seconds{job="muster", instance="b"}', values: 2+0x30}
    alert_rule_test:
      - {alertname: MusterClockSkew, eval_time: 4m}
      - alertname: MusterClockSkew
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "The clock of a is more than 30 seconds off Slack's."}

  - interval: 1m
    input_series:
      - {series: 'muster_peer_clock_ahead_seconds{job="muster", instance="a", peer="b"}', values: -420+0x30}
      - {series: 'muster_peer_clock_ahead_seconds{job="muster", instance="a", peer="c"}', values: 0+0x30}
      - {series: 'muster_channel_wait_seconds{job="muster", instance="a"}', values: 0+60x30}
    alert_rule_test:
      - alertname: MusterPeerClocksDiffer
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a, peer: b}
            exp_annotations: {summary: "The clocks of a and b differ."}
      - {alertname: MusterChannelsWaiting, eval_time: 4m}
      - alertname: MusterChannelsWaiting
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster}
            exp_annotations: {summary: "An incident has waited more than 5 minutes for its Slack channel."}

  # One refusal fires the alert for an hour.
  - interval: 1m
    input_series:
      - series: 'muster_alert_deliveries_refused_total{job="muster", instance="a", token="eu", cause="too_large"}'
        values: _x10 1+0x90
    alert_rule_test:
      - alertname: MusterAlertsRefused
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a, token: eu, cause: too_large}
            exp_annotations: {summary: "a refused alerts from eu: too_large."}
      - {alertname: MusterAlertsRefused, eval_time: 80m}

  # Peer b is in a rotation that takes ten minutes.
  - interval: 1m
    input_series:
      - {series: 'muster_peer_secret_mismatch{job="muster", instance="a", peer="x"}', values: 1+0x30}
      - {series: 'muster_peer_secret_mismatch{job="muster", instance="b", peer="x"}', values: 1+0x10 0+0x20}
    alert_rule_test:
      - {alertname: MusterSecretMismatch, eval_time: 14m}
      - alertname: MusterSecretMismatch
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a, peer: x}
            exp_annotations: {summary: "a and peer x have different secrets."}

  # Peer b also accepts requests, so its secret is right.
  - interval: 1m
    input_series:
      - {series: 'muster_slack_forged_total{job="muster", instance="a"}', values: 0+1x30}
      - {series: 'muster_slack_forged_total{job="muster", instance="b"}', values: 0+1x30}
      - {series: 'muster_slack_commands_total{job="muster", instance="a"}', values: 0+0x30}
      - {series: 'muster_slack_commands_total{job="muster", instance="b"}', values: 0+1x30}
      - {series: 'muster_slack_events_total{job="muster", instance="a"}', values: 0+0x30}
      - {series: 'muster_slack_events_total{job="muster", instance="b"}', values: 0+0x30}
    alert_rule_test:
      - {alertname: MusterSignaturesRejected, eval_time: 5m}
      - alertname: MusterSignaturesRejected
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "a rejects the signature of every Slack request."}

  - interval: 1m
    input_series:
      - {series: 'muster_config_reload_failed{job="muster", instance="a"}', values: 1+0x30}
      - {series: 'muster_config_reload_failed{job="muster", instance="b"}', values: 0+0x30}
    alert_rule_test:
      - {alertname: MusterConfigReloadFailed, eval_time: 4m}
      - alertname: MusterConfigReloadFailed
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "a could not reload its configuration."}

  # Peer b catches up in between.
  - interval: 1m
    input_series:
      - {series: 'muster_boards_waiting{job="muster", instance="a"}', values: 2+0x30}
      - {series: 'muster_boards_waiting{job="muster", instance="b"}', values: 1+0x7 0 1+0x20}
    alert_rule_test:
      - {alertname: MusterBoardsStale, eval_time: 14m}
      - alertname: MusterBoardsStale
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "a has boards that are out of date."}

  - interval: 1m
    input_series:
      - {series: 'muster_webhooks_given_up_total{job="muster", instance="a"}', values: 0+0x9 1+0x20}
      - {series: 'muster_webhooks_given_up_total{job="muster", instance="b"}', values: 4+0x30}
    alert_rule_test:
      - {alertname: MusterWebhookEventsLost, eval_time: 9m}
      - alertname: MusterWebhookEventsLost
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "a gave up delivering webhook events."}

  # The file is broken, and then lacks two pictures.
  - interval: 1m
    input_series:
      - {series: 'muster_persona_file_failing{job="muster", instance="a"}', values: 1+0x9 0+0x20}
      - {series: 'muster_persona_file_problems{job="muster", instance="a"}', values: 0+0x9 2+0x9 0+0x9}
    alert_rule_test:
      - {alertname: MusterPersonaFileFailing, eval_time: 14m}
      - alertname: MusterPersonaFileFailing
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster}
            exp_annotations: {summary: "The followed users.json is not applied completely."}
      - {alertname: MusterPersonaFileFailing, eval_time: 22m}

  # A retry succeeds on peer b.
  - interval: 1m
    input_series:
      - {series: 'muster_backup_failing{job="muster", instance="a"}', values: 1+0x40}
      - {series: 'muster_backup_failing{job="muster", instance="b"}', values: 1+0x9 0+0x30}
    alert_rule_test:
      - {alertname: MusterBackupFailing, eval_time: 29m}
      - alertname: MusterBackupFailing
        eval_time: 31m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "Scheduled backups of a are failing."}

  # Peer b makes its backups, and peer c has none scheduled.
  - interval: 1m
    input_series:
      - {series: 'muster_backup_interval_seconds{job="muster", instance="a"}', values: 600+0x90}
      - {series: 'muster_backup_interval_seconds{job="muster", instance="b"}', values: 600+0x90}
      - {series: 'muster_backup_interval_seconds{job="muster", instance="c"}', values: 0+0x90}
      - {series: 'muster_backup_last_success_timestamp_seconds{job="muster", instance="a"}', values: 0+0x90}
      - {series: 'muster_backup_last_success_timestamp_seconds{job="muster", instance="b"}', values: 0+60x90}
      - {series: 'muster_backup_last_success_timestamp_seconds{job="muster", instance="c"}', values: 0+0x90}
    alert_rule_test:
      - {alertname: MusterBackupOverdue, eval_time: 75m}
      - alertname: MusterBackupOverdue
        eval_time: 85m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "a has made no backup for two intervals."}

  # One peer that sees an unattended alert is enough. Someone answers after 10 minutes.
  - interval: 1m
    input_series:
      - {series: 'muster_alerts_unattended{job="muster", instance="a"}', values: 0+0x4 2+0x9 0+0x9}
      - {series: 'muster_alerts_unattended{job="muster", instance="b"}', values: 0+0x24}
    alert_rule_test:
      - {alertname: MusterAlertsUnattended, eval_time: 4m}
      - alertname: MusterAlertsUnattended
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, job: muster}
            exp_annotations: {summary: "Firing alerts have reached nobody, or nobody has answered them."}
      - {alertname: MusterAlertsUnattended, eval_time: 16m}

  # Texts fail until minute 15. Pushes fail on peer a, but peer b sends them.
  - interval: 1m
    input_series:
      - {series: 'muster_provider_attempts_failed_total{job="muster", instance="a", provider="sms"}', values: 0+0x4 2+2x9 20+0x9}
      - {series: 'muster_provider_messages_sent_total{job="muster", instance="a", provider="sms"}', values: 0+0x14 1+0x9}
      - {series: 'muster_provider_attempts_failed_total{job="muster", instance="a", provider="ntfy"}', values: 0+1x24}
      - {series: 'muster_provider_messages_sent_total{job="muster", instance="a", provider="ntfy"}', values: 0+0x24}
      - {series: 'muster_provider_messages_sent_total{job="muster", instance="b", provider="ntfy"}', values: 0+1x24}
    alert_rule_test:
      - {alertname: MusterProviderFailing, eval_time: 6m}
      - alertname: MusterProviderFailing
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical, job: muster, provider: sms}
            exp_annotations: {summary: "No peer can send pages by sms."}
      - {alertname: MusterProviderFailing, eval_time: 16m}

  # A carrier blocks a text in minute 5.
  - interval: 1m
    input_series:
      - {series: 'muster_provider_messages_undelivered_total{job="muster", instance="a", provider="sms"}', values: 0+0x4 1+0x70}
    alert_rule_test:
      - {alertname: MusterPagesUndelivered, eval_time: 4m}
      - alertname: MusterPagesUndelivered
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, provider: sms}
            exp_annotations: {summary: "A message that was accepted for sms did not arrive."}
      - {alertname: MusterPagesUndelivered, eval_time: 70m}

  # One of many messages is late, in minute 20.
  - interval: 1m
    input_series:
      - {series: 'muster_page_delay_seconds_count{job="muster", instance="a"}', values: 0+3x19 61+3x20}
      - {series: 'muster_page_delay_seconds_bucket{job="muster", instance="a", le="60"}', values: 0+3x40}
      - {series: 'muster_page_delay_seconds_bucket{job="muster", instance="a", le="1"}', values: 0+1x40}
      - {series: 'muster_page_delay_seconds_count{job="muster", instance="b"}', values: 0+7x40}
      - {series: 'muster_page_delay_seconds_bucket{job="muster", instance="b", le="60.0"}', values: 0+7x40}
    alert_rule_test:
      - {alertname: MusterPagesSlow, eval_time: 19m}
      - alertname: MusterPagesSlow
        eval_time: 21m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster}
            exp_annotations: {summary: "A page reached its provider more than a minute late."}
      - {alertname: MusterPagesSlow, eval_time: 37m}

  - interval: 1m
    input_series:
      - {series: 'muster_heartbeats_missing{job="muster", instance="a"}', values: 1+0x19 0+0x5}
    alert_rule_test:
      - {alertname: MusterHeartbeatMissing, eval_time: 14m}
      - alertname: MusterHeartbeatMissing
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster}
            exp_annotations: {summary: "A heartbeat that Muster expects has been missing for 15 minutes."}
      - {alertname: MusterHeartbeatMissing, eval_time: 21m}

  # The retries of peer b succeed.
  - interval: 1m
    input_series:
      - {series: 'muster_heartbeats_failed_total{job="muster", instance="a"}', values: 0+6x20}
      - {series: 'muster_heartbeats_sent_total{job="muster", instance="a"}', values: 9+0x20}
      - {series: 'muster_heartbeats_failed_total{job="muster", instance="b"}', values: 0+1x20}
      - {series: 'muster_heartbeats_sent_total{job="muster", instance="b"}', values: 0+1x20}
    alert_rule_test:
      - {alertname: MusterOwnHeartbeatFailing, eval_time: 4m}
      - alertname: MusterOwnHeartbeatFailing
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "a cannot send its heartbeat to the outside monitor."}

  - interval: 1m
    input_series:
      - {series: 'muster_status_incidents_stale{job="muster", instance="a"}', values: 1+0x19 0+0x5}
      - {series: 'muster_status_copy_failing{job="muster", instance="a"}', values: 1+0x9 0+0x15}
    alert_rule_test:
      - {alertname: MusterStatusPageStale, eval_time: 14m}
      - alertname: MusterStatusPageStale
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster}
            exp_annotations: {summary: "The status page shows an open incident without a recent update."}
      - {alertname: MusterStatusPageStale, eval_time: 21m}
      - {alertname: MusterStatusCopyFailing, eval_time: 4m}
      - alertname: MusterStatusCopyFailing
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, instance: a}
            exp_annotations: {summary: "a cannot update the status page's copy in S3."}
      - {alertname: MusterStatusCopyFailing, eval_time: 11m}
