# Alert rules for Prometheus. All agents of one cluster are expected in one scrape job.
# Each runbook_url is a path in Tribune's repository. Put the address of your copy of the manual in front of it.
groups:
  - name: tribune
    interval: 10s
    rules:
      # Without a scraped server, the other rules have no data. A job with another name is recognized by its samples of the last day.
      - alert: TribuneServersUnreachable
        expr: >
          count by (job, instance) (last_over_time(tribune_raft_is_leader[1d]) or on (job) up{job="tribune"})
          unless on (job) tribune_raft_is_leader
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "Neither {{ $labels.instance }} nor any other server of {{ $labels.job }} answers Prometheus"
          description: All servers are down, or the scrapes fail, for example because their token has expired. Prometheus' page of targets has the reason.
          runbook_url: docs/guides/monitor.md#tribuneserversunreachable

      # With ACLs, an agent that reaches no server cannot check the token of a scrape, and so cannot report that itself.
      - alert: TribuneAgentUnreachable
        expr: >
          up == 0
          and on (job) tribune_raft_is_leader == 1
          unless on (job, instance) last_over_time(tribune_raft_is_leader[1d])
        for: 30s
        labels: { severity: warning }
        annotations:
          summary: "The agent {{ $labels.instance }} of {{ $labels.job }} gives Prometheus no metrics"
          description: It is down, or reaches no server, for example because its certificate is wrong. Its /readyz has the reason.
          runbook_url: docs/guides/monitor.md#tribuneagentunreachable

      - alert: TribuneNoLeader
        expr: tribune_raft_is_leader unless on (job) tribune_raft_is_leader == 1
        for: 20s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} runs, but {{ $labels.job }} has no leader: writes and consistent reads fail"
          description: Check that a majority of the servers runs and that they reach each other on ports 8300 and 8301.
          runbook_url: docs/guides/monitor.md#tribunenoleader

      # Leaders that give way to one another never satisfy the rule above. The second half leaves a lost quorum to that rule.
      - alert: TribuneCommitsStalled
        expr: >
          tribune_raft_stalled_seconds
          and on (job) min by (job) (tribune_raft_stalled_seconds) > 20
          and on (job) max_over_time(tribune_raft_is_leader[20s]) == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} has a leader, but {{ $labels.instance }} has seen no commit for {{ $value | humanizeDuration }}"
          description: Writes fail.
          runbook_url: docs/guides/monitor.md#tribunecommitsstalled

      - alert: TribuneServerUnhealthy
        expr: max by (job, node) (tribune_raft_core_peer_healthy) == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The server {{ $labels.node }} of {{ $labels.job }} is unhealthy"
          description: "It is down, lags behind, or has no leader. See: tribune operator autopilot state"
          runbook_url: docs/guides/monitor.md#tribuneserverunhealthy

      - alert: TribuneComponentMissing
        expr: max by (job, node, component) (tribune_raft_core_missing_components) > 0
        for: 30s
        labels: { severity: warning }
        annotations:
          summary: '{{ or $labels.node "A further node" }} of {{ $labels.job }} has no {{ $labels.component }}'
          description: The command "tribune operator components" shows the state and the version of each component.
          runbook_url: docs/guides/monitor.md#tribunecomponentmissing

      - alert: TribuneServiceProtected
        expr: tribune_raft_core_protected_services > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} knows {{ $value }} services with too few healthy instances"
          description: Answers keep the instances that were healthy last (ProtectionThreshold). The web UI marks the services; "tribune health explain SERVICE" tells what their checks say.
          runbook_url: docs/guides/monitor.md#tribuneserviceprotected

      - alert: TribuneCertificateAuthorityExpires
        expr: (tribune_raft_core_authority_expiry_timestamp_seconds > 0) - time() < 30 * 86400
        labels: { severity: warning }
        annotations:
          summary: "The certificate authority of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: Services get no certificates after that. Replace the root. With Vault or in a secondary datacenter, the leader's log says why the intermediate was not renewed.
          runbook_url: docs/guides/monitor.md#tribunecertificateauthorityexpires

      - alert: TribuneCertificateWrong
        expr: tribune_launcher_certificate_problem == 1
        for: 20s
        labels: { severity: critical }
        annotations:
          summary: >-
            {{ if $labels.peer }}TLS between {{ $labels.instance }} and the server {{ $labels.peer }} fails
            {{- else }}{{ $labels.instance }} has a wrong certificate{{ end }} ({{ $labels.problem }})
          description: Its log names the file or the certificate, and the reason. Correct the files, and reload.
          runbook_url: docs/guides/monitor.md#tribunecertificatewrong

      - alert: TribuneCertificateExpires
        expr: >
          tribune_launcher_certificate_source_expiry_timestamp_seconds{source!="issued"} - time() < 14 * 86400
          or tribune_launcher_certificate_source_expiry_timestamp_seconds{source="cluster_ca"} - time() < 90 * 86400
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.subject }} in {{ $labels.source }} of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: New connections fail after that.
          runbook_url: docs/guides/monitor.md#tribunecertificateexpires

      - alert: TribuneCertificateNotRenewed
        expr: tribune_launcher_certificate_source_expiry_timestamp_seconds{source="issued"} - time() < 12 * 3600
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has not renewed its certificate, which expires in {{ $value | humanizeDuration }}"
          description: Its log line "no certificate from a server" has the reason. The limit suits certificates of three days.
          runbook_url: docs/guides/monitor.md#tribunecertificatenotrenewed

      - alert: TribuneVoterMissing
        expr: >
          max by (job, node) (tribune_raft_core_peer_votes) == 1
          unless on (job, node) tribune_raft_core_peer_votes{self="true"}
          and on (job) max by (job) (tribune_raft_core_voters) > count by (job) (tribune_raft_core_voters unless tribune_raft_core_standby == 1)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "The voter {{ $labels.node }} of {{ $labels.job }} does not answer Prometheus"
          description: One more failure can cost the majority. Start the missing server, or replace it.
          runbook_url: docs/guides/monitor.md#tribunevotermissing

      - alert: TribuneServerWithoutVote
        expr: >
          tribune_raft_core_standby == 0
          unless on (job, instance) tribune_raft_core_peer_votes{self="true"} == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The server {{ $labels.instance }} of {{ $labels.job }} is no voter"
          description: "A new server votes after it has been healthy for ServerStabilizationTime. Compare with: tribune operator raft list-peers"
          runbook_url: docs/guides/monitor.md#tribuneserverwithoutvote

      # With ACLs, such a server cannot check the token of a scrape. The others show it: a majority runs, but elects no leader.
      - alert: TribuneLogIncomplete
        expr: >
          tribune_raft_core_log_incomplete == 1
          or max by (job, node) (tribune_raft_core_peer_votes)
          unless on (job, node) (tribune_raft_core_peer_votes{self="true"} or tribune_gossip_failed_member)
          and on (job) (
            max by (job) (tribune_raft_core_members{role="server"})
            > count by (job) (tribune_raft_core_voters)
            > max by (job) (tribune_raft_core_peers - tribune_raft_core_voters / 2)
          )
          unless on (job) tribune_raft_is_leader == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ or $labels.instance $labels.node }} does not vote: log entries are {{ if $labels.node }}probably {{ end }}missing"
          description: A leader restores them within seconds. If there is none, the server's /readyz and its log have the reason.
          runbook_url: docs/guides/monitor.md#tribunelogincomplete

      # A counter that appears with its first value has no increase yet: hence the first part.
      - alert: TribuneStateDivergence
        expr: >
          (tribune_raft_core_divergences_total unless tribune_raft_core_divergences_total offset 1h) > 0
          or increase(tribune_raft_core_divergences_total[1h]) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} and another server differ in table {{ $labels.table }}"
          description: The log line "state divergence detected" names the server. Replace it.
          runbook_url: docs/guides/monitor.md#tribunestatedivergence

      - alert: TribuneForeignServer
        expr: max by (job, server, address) (tribune_raft_core_foreign_server) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.server }} at {{ $labels.address }} is a server of another cluster in the gossip pool of {{ $labels.job }}"
          description: Stop the server that joined by mistake, and correct its join addresses.
          runbook_url: docs/guides/monitor.md#tribuneforeignserver

      - alert: TribuneReplicationLag
        expr: tribune_replication_lag_seconds > 300
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} is {{ $value | humanizeDuration }} behind {{ $labels.source }}"
          description: GET /v1/internal/replication tells why.
          runbook_url: docs/guides/monitor.md#tribunereplicationlag

      - alert: TribuneReplicationPaused
        expr: tribune_replication_paused == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} has paused replication from {{ $labels.source }}"
          description: GET /v1/internal/replication tells why, and how to go on.
          runbook_url: docs/guides/monitor.md#tribunereplicationpaused

      - alert: TribuneDiskNearlyFull
        expr: tribune_raft_disk_free_bytes < 2 * tribune_raft_disk_required_bytes
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B of free disk space left"
          description: A leader refuses writes when half of this is gone.
          runbook_url: docs/guides/monitor.md#tribunedisknearlyfull

      - alert: TribuneDiskFull
        expr: tribune_raft_disk_free_bytes < tribune_raft_disk_required_bytes
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} takes no writes: {{ $value | humanize1024 }}B of free disk space left"
          description: Free some space, or give the server a larger disk.
          runbook_url: docs/guides/monitor.md#tribunediskfull

      - alert: TribuneSlowDisk
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(tribune_raft_persist_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} needs {{ $value | humanizeDuration }} to write to its log (99th percentile)"
          description: Every write waits for the disks of a majority. Use a faster disk, or one that is not shared.
          runbook_url: docs/guides/monitor.md#tribuneslowdisk

      # The counter rises when a leader is lost and again when one is known. A rolling restart can change it once for each server.
      - alert: TribuneLeaderChanges
        expr: increase(tribune_raft_leader_changes_total[15m]) / 2 > 6
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has seen {{ $value | humanize }} changes of the leader in 15 minutes"
          description: Usual causes are slow disks, missing CPU time and packet loss between the servers.
          runbook_url: docs/guides/monitor.md#tribuneleaderchanges

      - alert: TribuneSnapshotsFail
        expr: max by (job, node) (max_over_time(tribune_raft_core_snapshot_checks{status="critical"}[5m])) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Scheduled snapshots of {{ $labels.job }} fail on {{ $labels.node }}"
          description: The checks of the service consul-snapshot have the reason.
          runbook_url: docs/guides/monitor.md#tribunesnapshotsfail

      - alert: TribuneSnapshotOld
        expr: >
          time() - (tribune_raft_core_snapshot_saved_timestamp_seconds > 0)
          and on (job) time() - max by (job) (tribune_raft_core_snapshot_saved_timestamp_seconds) > 26 * 3600
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The last snapshot of {{ $labels.job }} that {{ $labels.instance }} knows is {{ $value | humanizeDuration }} old"
          description: "The limit suits daily snapshots; lower it for hourly ones. List them with: tribune snapshot list PLACE"
          runbook_url: docs/guides/monitor.md#tribunesnapshotold

      - alert: TribuneMembersFailed
        expr: max by (job, pool, node) (tribune_gossip_failed_member) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The agent {{ $labels.node }} of {{ $labels.job }} has failed"
          description: "At most 20 are named. List all with: tribune members -status=failed"
          runbook_url: docs/guides/monitor.md#tribunemembersfailed

      - alert: TribuneGossipProbesFail
        expr: sum by (job, instance, pool) (rate(tribune_gossip_probe_failures_total[5m])) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not reach other agents"
          description: Check packet loss and that port 8301 is open for TCP and UDP between all agents.
          runbook_url: docs/guides/monitor.md#tribunegossipprobesfail

      - alert: TribuneEventLoopLag
        expr: tribune_event_loop_lag_seconds{quantile="0.99"} > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} ({{ $labels.service }}) runs its timers {{ $value | humanizeDuration }} late"
          description: The process needs more CPU time, or too much memory is in use.
          runbook_url: docs/guides/monitor.md#tribuneeventlooplag
