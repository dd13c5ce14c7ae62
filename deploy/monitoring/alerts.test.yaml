# promtool test rules alerts.test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 10s
tests:
  - name: a healthy cluster raises nothing
    interval: 30s
    input_series:
      - { series: 'tribune_raft_is_leader{job="t", instance="a"}', values: "1x200" }
      - { series: 'tribune_raft_is_leader{job="t", instance="b"}', values: "0x200" }
      - { series: 'tribune_raft_core_voters{job="t", instance="a"}', values: "2x200" }
      - { series: 'tribune_raft_core_voters{job="t", instance="b"}', values: "2x200" }
      - { series: 'tribune_raft_core_peer_healthy{job="t", instance="a", node="a"}', values: "1x200" }
      - { series: 'tribune_raft_core_standby{job="t", instance="a"}', values: "0x200" }
      - { series: 'tribune_raft_core_peer_votes{job="t", instance="a", node="a", self="true"}', values: "1x200" }
      - { series: 'tribune_raft_core_peer_votes{job="t", instance="a", node="b", self="false"}', values: "1x200" }
      - { series: 'tribune_raft_core_peer_votes{job="t", instance="b", node="b", self="true"}', values: "1x200" }
      - { series: 'tribune_raft_core_protected_services{job="t", instance="a"}', values: "0x200" }
      - { series: 'tribune_raft_core_authority_expiry_timestamp_seconds{job="t", instance="a"}', values: "9000000x200" }
      - { series: 'tribune_launcher_certificate_source_expiry_timestamp_seconds{job="t", instance="a", source="ca_file"}', values: "9000000x200" }
      - { series: 'tribune_launcher_certificate_source_expiry_timestamp_seconds{job="t", instance="a", source="issued"}', values: "86400x200" }
      - { series: 'tribune_raft_core_log_incomplete{job="t", instance="a"}', values: "0x200" }
      - { series: 'tribune_raft_disk_free_bytes{job="t", instance="a"}', values: "9000000000x200" }
      - { series: 'tribune_raft_disk_required_bytes{job="t", instance="a"}', values: "268435456x200" }
      - { series: 'tribune_raft_persist_seconds_bucket{job="t", instance="a", le="0.01"}', values: "0+100x200" }
      - { series: 'tribune_raft_persist_seconds_bucket{job="t", instance="a", le="+Inf"}', values: "0+100x200" }
      - { series: 'tribune_raft_leader_changes_total{job="t", instance="a"}', values: "1x200" }
      - { series: 'tribune_gossip_probe_failures_total{job="t", instance="a", pool="lan"}', values: "5x200" }
      - { series: 'tribune_event_loop_lag_seconds{job="t", instance="a", service="agent", quantile="0.99"}', values: "0.01x200" }
    promql_expr_test:
      - { expr: 'count(ALERTS) or vector(0)', eval_time: 90m, exp_samples: [{ labels: "{}", value: 0 }] }

  - name: everything is wrong
    interval: 30s
    input_series:
      - { series: 'tribune_raft_is_leader{job="t", instance="a"}', values: "0x200" }
      - { series: 'tribune_raft_core_voters{job="t", instance="a"}', values: "3x200" }
      - { series: 'tribune_raft_core_peer_healthy{job="t", instance="a", node="b"}', values: "0x200" }
      - { series: 'tribune_raft_core_peer_votes{job="t", instance="a", node="a", self="true"}', values: "1x200" }
      - { series: 'tribune_raft_core_peer_votes{job="t", instance="a", node="b", self="false"}', values: "1x200" }
      - { series: 'tribune_launcher_certificate_problem{job="t", instance="a", problem="files_refused"}', values: "1x200" }
      - { series: 'tribune_raft_core_snapshot_checks{job="t", instance="a", node="b", status="critical"}', values: "1x200" }
      - { series: 'tribune_raft_core_protected_services{job="t", instance="a"}', values: "1x200" }
      - { series: 'tribune_raft_core_authority_expiry_timestamp_seconds{job="t", instance="a"}', values: "86400x200" }
      - { series: 'tribune_raft_core_authority_expiry_timestamp_seconds{job="t", instance="b"}', values: "9000000x200" }
      - { series: 'tribune_launcher_certificate_source_expiry_timestamp_seconds{job="t", instance="a", source="ca_file"}', values: "86400x200" }
      - { series: 'tribune_launcher_certificate_source_expiry_timestamp_seconds{job="t", instance="a", source="issued"}', values: "3600x200" }
      - { series: 'tribune_raft_core_log_incomplete{job="t", instance="a"}', values: "1x200" }
      - { series: 'tribune_raft_core_divergences_total{job="t", instance="a", table="kv"}', values: "_x20 1x180" }
      - { series: 'tribune_raft_core_foreign_server{job="t", instance="a", server="stray", address="10.0.0.9:8300"}', values: "1x200" }
      - { series: 'tribune_raft_disk_free_bytes{job="t", instance="a"}', values: "200000000x200" }
      - { series: 'tribune_raft_disk_required_bytes{job="t", instance="a"}', values: "268435456x200" }
      - { series: 'tribune_raft_persist_seconds_bucket{job="t", instance="a", le="0.1"}', values: "0+10x200" }
      - { series: 'tribune_raft_persist_seconds_bucket{job="t", instance="a", le="0.25"}', values: "0+100x200" }
      - { series: 'tribune_raft_persist_seconds_bucket{job="t", instance="a", le="+Inf"}', values: "0+100x200" }
      - { series: 'tribune_raft_leader_changes_total{job="t", instance="a"}', values: "0+1x200" }
      - { series: 'tribune_gossip_failed_member{job="t", instance="a", pool="lan", node="b"}', values: "1x200" }
      - { series: 'tribune_gossip_probe_failures_total{job="t", instance="a", pool="lan"}', values: "0+10x200" }
      - { series: 'tribune_event_loop_lag_seconds{job="t", instance="a", service="agent", quantile="0.99"}', values: "0.5x200" }
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="TribuneNoLeader"}', value: 1 }
          - { labels: '{alertname="TribuneServerUnhealthy"}', value: 1 }
          - { labels: '{alertname="TribuneServiceProtected"}', value: 1 }
          - { labels: '{alertname="TribuneCertificateAuthorityExpires"}', value: 1 }
          - { labels: '{alertname="TribuneCertificateExpires"}', value: 1 }
          - { labels: '{alertname="TribuneCertificateNotRenewed"}', value: 1 }
          - { labels: '{alertname="TribuneCertificateWrong"}', value: 1 }
          - { labels: '{alertname="TribuneSnapshotsFail"}', value: 1 }
          - { labels: '{alertname="TribuneVoterMissing"}', value: 1 }
          - { labels: '{alertname="TribuneLogIncomplete"}', value: 1 }
          - { labels: '{alertname="TribuneStateDivergence"}', value: 1 }
          - { labels: '{alertname="TribuneForeignServer"}', value: 1 }
          - { labels: '{alertname="TribuneDiskNearlyFull"}', value: 1 }
          - { labels: '{alertname="TribuneDiskFull"}', value: 1 }
          - { labels: '{alertname="TribuneSlowDisk"}', value: 1 }
          - { labels: '{alertname="TribuneLeaderChanges"}', value: 1 }
          - { labels: '{alertname="TribuneMembersFailed"}', value: 1 }
          - { labels: '{alertname="TribuneGossipProbesFail"}', value: 1 }
          - { labels: '{alertname="TribuneEventLoopLag"}', value: 1 }
      # Each alert names a machine.
      - { expr: 'ALERTS{instance="", node="", server=""}', eval_time: 30m }

  - name: a server without a vote
    interval: 30s
    input_series:
      - { series: 'tribune_raft_core_standby{job="t", instance="a"}', values: "0x60" }
      - { series: 'tribune_raft_core_standby{job="t", instance="b"}', values: "0x60" }
      - { series: 'tribune_raft_core_peer_votes{job="t", instance="a", node="a", self="true"}', values: "1x60" }
      - { series: 'tribune_raft_core_peer_votes{job="t", instance="b", node="b", self="true"}', values: "0x60" }
    alert_rule_test:
      - alertname: TribuneServerWithoutVote
        eval_time: 5m
      - alertname: TribuneServerWithoutVote
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: warning, job: t, instance: b }
            exp_annotations:
              summary: The server b of t is no voter
              description: "A new server votes after it has been healthy for ServerStabilizationTime. Compare with: tribune operator raft list-peers"
              runbook_url: docs/guides/monitor.md#tribuneserverwithoutvote

  - name: a node without its health-runner
    interval: 30s
    input_series:
      - { series: 'tribune_raft_core_missing_components{job="t", instance="a", node="c", component="health-runner"}', values: "1x10" }
      - { series: 'tribune_raft_core_missing_components{job="t", instance="b", node="c", component="health-runner"}', values: "1x10" }
    alert_rule_test:
      - alertname: TribuneComponentMissing
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, job: t, node: c, component: health-runner }
            exp_annotations:
              summary: c of t has no health-runner
              description: The command "tribune operator components" shows the state and the version of each component.
              runbook_url: docs/guides/monitor.md#tribunecomponentmissing

  - name: a primary that has started empty
    interval: 30s
    input_series:
      - { series: 'tribune_replication_paused{job="t", instance="a", source="dc1"}', values: "1x10" }
      - { series: 'tribune_replication_paused{job="t", instance="a", source="dc3/app/"}', values: "0x10" }
    alert_rule_test:
      - alertname: TribuneReplicationPaused
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: critical, job: t, instance: a, source: dc1 }
            exp_annotations:
              summary: a of t has paused replication from dc1
              description: GET /v1/internal/replication tells why, and how to go on.
              runbook_url: docs/guides/monitor.md#tribunereplicationpaused

  - name: leaders that commit nothing, and a lost quorum
    interval: 10s
    input_series:
      - { series: 'tribune_raft_is_leader{job="t", instance="a"}', values: "1 1 0 1 0 0 1 0 1 0" }
      - { series: 'tribune_raft_is_leader{job="t", instance="b"}', values: "0 0 1 0 0 1 0 0 0 1" }
      - { series: 'tribune_raft_stalled_seconds{job="t", instance="a"}', values: "0+10x9" }
      - { series: 'tribune_raft_stalled_seconds{job="t", instance="b"}', values: "0+10x9" }
      - { series: 'tribune_raft_is_leader{job="lost", instance="a"}', values: "1 0x8" }
      - { series: 'tribune_raft_stalled_seconds{job="lost", instance="a"}', values: "0+10x9" }
      - { series: 'tribune_raft_is_leader{job="minority", instance="a"}', values: "1x9" }
      - { series: 'tribune_raft_stalled_seconds{job="minority", instance="a"}', values: "0x9" }
      - { series: 'tribune_raft_stalled_seconds{job="minority", instance="b"}', values: "0+10x9" }
    promql_expr_test:
      - expr: 'count by (alertname, job, instance) (ALERTS{alertstate="firing"})'
        eval_time: 1m
        exp_samples:
          - { labels: '{alertname="TribuneCommitsStalled", job="t", instance="a"}', value: 1 }
          - { labels: '{alertname="TribuneCommitsStalled", job="t", instance="b"}', value: 1 }
          - { labels: '{alertname="TribuneNoLeader", job="lost", instance="a"}', value: 1 }

  - name: a running server that cannot check the token of a scrape, beside a failed one
    interval: 30s
    input_series:
      - { series: 'tribune_raft_is_leader{job="t", instance="a"}', values: "0x10" }
      - { series: 'tribune_raft_core_members{job="t", instance="a", role="server"}', values: "2x10" }
      - { series: 'tribune_raft_core_voters{job="t", instance="a"}', values: "3x10" }
      - { series: 'tribune_raft_core_peers{job="t", instance="a"}', values: "3x10" }
      - { series: 'tribune_raft_core_peer_votes{job="t", instance="a", node="a", self="true"}', values: "1x10" }
      - { series: 'tribune_raft_core_peer_votes{job="t", instance="a", node="b", self="false"}', values: "1x10" }
      - { series: 'tribune_raft_core_peer_votes{job="t", instance="a", node="c", self="false"}', values: "1x10" }
      - { series: 'tribune_gossip_failed_member{job="t", instance="a", pool="lan", node="c"}', values: "1x10" }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertstate="firing", alertname="TribuneLogIncomplete"})'
        eval_time: 3m
        exp_samples: [{ labels: '{node="b"}', value: 1 }]

  - name: all servers are down, beside a client agent
    interval: 30s
    input_series:
      - { series: 'up{job="tribune", instance="server"}', values: "1 0x9" }
      - { series: 'up{job="tribune", instance="client"}', values: "1x10" }
      - { series: 'tribune_raft_is_leader{job="tribune", instance="server"}', values: "1 stale" }
    promql_expr_test:
      - expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})'
        eval_time: 2m
        exp_samples: [{ labels: '{alertname="TribuneServersUnreachable", instance="server"}', value: 1 }]

  - name: a client agent that cannot check the token of a scrape, beside a server that is down and an agent that restarts
    interval: 10s
    input_series:
      - { series: 'up{job="t", instance="client"}', values: "1 0x9" }
      - { series: 'up{job="t", instance="restarted"}', values: "1 1 1 0 0 1x5" }
      - { series: 'up{job="t", instance="server"}', values: "1 0x9" }
      - { series: 'up{job="other", instance="program"}', values: "0x10" }
      - { series: 'tribune_raft_is_leader{job="t", instance="server"}', values: "0 stale" }
      - { series: 'tribune_raft_is_leader{job="t", instance="leader"}', values: "1x10" }
    promql_expr_test:
      - expr: 'count by (alertname, instance) (last_over_time(ALERTS{alertstate="firing"}[1m]))'
        eval_time: 1m
        exp_samples: [{ labels: '{alertname="TribuneAgentUnreachable", instance="client"}', value: 1 }]
