# Alert rules for Prometheus. All agents of one cluster are expected in one scrape job.
groups:
  - name: tribune
    rules:
      # Without a scraped server, the other rules have no data. A job with another name is recognized by its samples of the last day.
      - alert: TribuneServersUnreachable
        expr: >
          count by (job) (up{job="tribune"} or last_over_time(tribune_raft_is_leader[1d]))
          unless on (job) tribune_raft_is_leader
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "No server of {{ $labels.job }} answers Prometheus"
          description: All servers are down, or the scrapes fail, for example because their token has expired. Prometheus' page of targets has the reason.

      - alert: TribuneNoLeader
        expr: sum by (job) (tribune_raft_is_leader) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} has no leader: writes and consistent reads fail"
          description: Check that a majority of the servers runs and that they reach each other on ports 8300 and 8301. See "Lost quorum" in docs/guides/troubleshoot.md.

      # Leaders that give way to one another never satisfy the rule above. The second half leaves a lost quorum to that rule.
      - alert: TribuneCommitsStalled
        expr: >
          min by (job) (tribune_raft_stalled_seconds) > 30
          and max by (job) (max_over_time(tribune_raft_is_leader[30s])) == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} has a leader, but has committed nothing for {{ $value | humanizeDuration }}"
          description: Writes fail. See "Writes time out" in docs/guides/troubleshoot.md.

      - alert: TribuneServerUnhealthy
        expr: max by (job) (tribune_raft_core_unhealthy_servers) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} servers of {{ $labels.job }} are unhealthy"
          description: The HTTP API /v1/operator/autopilot/health names them.

      - alert: TribuneComponentMissing
        expr: max by (job, component) (tribune_raft_core_missing_components) > 0
        for: 30s
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} nodes of {{ $labels.job }} have no {{ $labels.component }}"
          description: The command "tribune operator components" shows the state and the version of each component.

      - alert: TribuneServiceProtected
        expr: max by (job) (tribune_raft_core_protected_services) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} services of {{ $labels.job }} have too few healthy instances"
          description: Answers keep the instances that were healthy last (ProtectionThreshold). The web UI marks the services; "tribune health explain SERVICE" tells what their checks say.

      - alert: TribuneCertificateAuthorityExpires
        expr: (tribune_raft_core_authority_expiry_timestamp_seconds > 0) - time() < 30 * 86400
        labels: { severity: warning }
        annotations:
          summary: "The certificate authority of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: Services get no certificates after that. Replace the root as in "Root rotation" in docs/guides/certificate-authority.md; with Vault or in a secondary datacenter, the leader's log says why the intermediate was not renewed.

      - alert: TribuneCertificateExpires
        expr: tribune_launcher_certificate_source_expiry_timestamp_seconds{source!="issued"} - time() < 14 * 86400
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.subject }} in {{ $labels.source }} of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: New connections fail after that. See "Certificate rotation" in docs/guides/tls.md.

      - alert: TribuneCertificateNotRenewed
        expr: tribune_launcher_certificate_source_expiry_timestamp_seconds{source="issued"} - time() < 12 * 3600
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has not renewed its certificate, which expires in {{ $value | humanizeDuration }}"
          description: Its log line "no certificate from a server" has the reason. The limit suits certificates of three days.

      - alert: TribuneVoterMissing
        expr: max by (job) (tribune_raft_core_voters) > count by (job) (tribune_raft_core_voters unless tribune_raft_core_standby == 1)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} has {{ $value }} voters, but fewer servers answer Prometheus"
          description: One more failure can cost the majority. Start the missing server, or replace it as in docs/guides/servers.md.

      - alert: TribuneServerWithoutVote
        expr: count by (job) (tribune_raft_core_voters unless tribune_raft_core_standby == 1) > max by (job) (tribune_raft_core_voters)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.job }} has {{ $value }} servers, but not all of them are voters"
          description: "A new server votes after it has been healthy for ServerStabilizationTime. Compare with: tribune operator raft list-peers"

      - alert: TribuneLogIncomplete
        expr: tribune_raft_core_log_incomplete == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} does not vote: log entries are missing"
          description: A leader restores them within seconds. If there is none, see "Corrupt log" in docs/guides/troubleshoot.md.

      # With ACLs, such a server cannot check the token of a scrape. The others show it: a majority runs, but elects no leader.
      - alert: TribuneLogIncomplete
        expr: >
          max by (job) (tribune_raft_core_members{role="server"})
          > count by (job) (tribune_raft_core_voters)
          > max by (job) (tribune_raft_core_peers - tribune_raft_core_voters / 2)
          and sum by (job) (tribune_raft_is_leader) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "A running server of {{ $labels.job }} neither votes nor answers Prometheus: log entries are probably missing"
          description: Its /readyz and its log have the reason. See "Corrupt log" in docs/guides/troubleshoot.md.

      # A counter that appears with its first value has no increase yet: hence the first part.
      - alert: TribuneStateDivergence
        expr: >
          (tribune_raft_core_divergences_total unless tribune_raft_core_divergences_total offset 1h) > 0
          or increase(tribune_raft_core_divergences_total[1h]) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} and another server differ in table {{ $labels.table }}"
          description: The log line "state divergence detected" names the server. Replace it as in docs/guides/servers.md.

      - alert: TribuneForeignServer
        expr: max by (job, server, address) (tribune_raft_core_foreign_server) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.server }} at {{ $labels.address }} is a server of another cluster in the gossip pool of {{ $labels.job }}"
          description: Stop the server that joined by mistake, and correct its join addresses. See "A server of another cluster" in docs/guides/troubleshoot.md.

      - alert: TribuneReplicationLag
        expr: max by (job, source) (tribune_replication_lag_seconds) > 300
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.job }} is {{ $value | humanizeDuration }} behind {{ $labels.source }}"
          description: GET /v1/internal/replication tells why. See "Replication lag" in docs/guides/datacenters.md.

      - alert: TribuneReplicationPaused
        expr: max by (job, source) (tribune_replication_paused) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} has paused replication from {{ $labels.source }}"
          description: GET /v1/internal/replication tells why, and how to go on. See "Losing the primary" and "Turn a datacenter into a secondary" in docs/guides/datacenters.md.

      - alert: TribuneDiskNearlyFull
        expr: tribune_raft_disk_free_bytes < 2 * tribune_raft_disk_required_bytes
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B of free disk space left"
          description: A leader refuses writes when half of this is gone. See "Full disk" in docs/guides/troubleshoot.md.

      - alert: TribuneDiskFull
        expr: tribune_raft_disk_free_bytes < tribune_raft_disk_required_bytes
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} takes no writes: {{ $value | humanize1024 }}B of free disk space left"
          description: See "Full disk" in docs/guides/troubleshoot.md.

      - alert: TribuneSlowDisk
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(tribune_raft_persist_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} needs {{ $value | humanizeDuration }} to write to its log (99th percentile)"
          description: Every write waits for the disks of a majority. Use a faster disk, or one that is not shared.

      # The counter rises when a leader is lost and again when one is known. A rolling restart can change it once for each server.
      - alert: TribuneLeaderChanges
        expr: increase(tribune_raft_leader_changes_total[15m]) / 2 > 6
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has seen {{ $value | humanize }} changes of the leader in 15 minutes"
          description: Usual causes are slow disks, missing CPU time and packet loss between the servers.

      - alert: TribuneSnapshotsFail
        expr: max by (job) (max_over_time(tribune_raft_core_snapshot_checks{status="critical"}[5m])) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Scheduled snapshots of {{ $labels.job }} fail"
          description: The checks of the service consul-snapshot have the reason.

      - alert: TribuneSnapshotOld
        expr: time() - (max by (job) (tribune_raft_core_snapshot_saved_timestamp_seconds) > 0) > 26 * 3600
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The last snapshot of {{ $labels.job }} is {{ $value | humanizeDuration }} old"
          description: "The limit suits daily snapshots; lower it for hourly ones. List them with: tribune snapshot list PLACE"

      - alert: TribuneMembersFailed
        expr: max by (job, pool) (tribune_gossip_members_count{status="failed"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} agents of {{ $labels.job }} have failed"
          description: "List them with: tribune members -status=failed"

      - alert: TribuneGossipProbesFail
        expr: sum by (job, instance, pool) (rate(tribune_gossip_probe_failures_total[5m])) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not reach other agents"
          description: Check packet loss and that port 8301 is open for TCP and UDP between all agents.

      - alert: TribuneEventLoopLag
        expr: tribune_event_loop_lag_seconds{quantile="0.99"} > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} ({{ $labels.service }}) runs its timers {{ $value | humanizeDuration }} late"
          description: The process needs more CPU time, or too much memory is in use.
