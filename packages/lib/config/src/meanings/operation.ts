import type { Topic } from './topic';

export const operationTopics: readonly Topic[] = [
  {
    title: 'History',
    meanings: {
      'journal.enabled':
        'Records changes on this server, for events, [undo](../guides/keys.md#undo-changes-to-keys) and resuming streams.',
      'journal.retention': 'Older changes are removed.',
      'journal.max_size': 'The maximum size of all changes before compression, in bytes or such as `"1GiB"`.',
      'journal.max_versions': 'The number of versions kept of each key.',
      'journal.exclude_prefixes': 'Keys with these prefixes have no history. Set it on all servers.',
    },
  },
  {
    title: 'Scheduled snapshots',
    meanings: {
      snapshot_agent:
        'Lets the servers [save snapshots regularly](../guides/backup.md#scheduled-snapshots). [`tribune snapshot agent`](commands.md#tribune-snapshot-agent) has the same settings as flags. The main ones are:',
      'snapshot_agent.snapshot.interval': 'The time between snapshots; one hour by default.',
      'snapshot_agent.snapshot.retain': 'The number of snapshots to keep; 30 by default.',
      'snapshot_agent.encryption.recipients':
        'The public keys that they are [encrypted](../guides/backup.md#encrypt-snapshots) to.',
      'snapshot_agent.local_storage.path': 'Their directory; by default `data_dir/saved-snapshots`.',
      'snapshot_agent.aws_storage': 'An [S3 bucket](../guides/cloud.md#snapshots) instead.',
      'snapshot_agent.google_storage': 'A Google Cloud Storage bucket instead.',
      'snapshot_agent.azure_blob_storage': 'An Azure Blob Storage container instead.',
    },
  },
  {
    title: 'Telemetry',
    meanings: {
      'telemetry.metrics_prefix': "The prefix of [Consul's metric names](metrics.md#consuls-names).",
      'telemetry.disable_hostname': "Leaves the host name out of the gauges' names. Most dashboards need this.",
      'telemetry.prefix_filter':
        'Name prefixes to allow (`+consul.raft`) or block (`-consul.raft`). The longest match wins.',
      'telemetry.filter_default': 'Whether metrics that match no prefix are allowed.',
      'telemetry.prometheus_retention_time':
        'Above 0, it enables `/v1/agent/metrics?format=prometheus`, which omits series that have not changed for this long. `/metrics` needs no setting.',
      'telemetry.disable_per_tenancy_usage_metrics':
        'Omits the metrics with the usage and the quota of each namespace.',
      'telemetry.enable_host_metrics': "Adds the machine's CPU, memory and disk use.",
      'telemetry.statsd_address':
        'The `host:port` of a statsd server, which gets the metrics over UDP every ten seconds.',
      'telemetry.statsite_address': 'The same for statsite, over TCP.',
      'telemetry.dogstatsd_addr': 'The same for DogStatsD, with labels as tags.',
      'telemetry.dogstatsd_tags': 'Tags for every metric sent there, as `name:value`.',
      'telemetry.certificate.enabled':
        'Logs certificates that expire soon: at startup, on reload, daily and when they expire.',
      'telemetry.certificate.warning_threshold_days': 'The days before expiry at which warnings begin.',
      'telemetry.certificate.critical_threshold_days': 'The days before expiry at which they become errors.',
    },
  },
  {
    title: 'Web UI',
    meanings: {
      'ui_config.enabled': 'Serves the web UI on the HTTP ports. `-dev` enables it.',
      'ui_config.content_path': 'Its path; `/ui/` by default.',
      'ui_config.dir': 'Serves the files in this directory instead of the built-in UI.',
      'ui_config.dashboard_url_templates':
        "Links to your dashboards. The URL under `service` appears on each service's page, and can contain `{{Service.Name}}`.",
      'ui_config.metrics_provider': "`prometheus` shows the services' traffic, from `metrics_proxy`.",
      'ui_config.metrics_provider_files': 'JavaScript files of other providers, which the agent serves with the UI.',
      'ui_config.metrics_provider_options_json': 'A JSON object with options for the provider.',
      'ui_config.metrics_proxy.base_url': "The metrics server to which the agent forwards the UI's queries.",
      'ui_config.metrics_proxy.path_allowlist': "The paths that it forwards; by default Prometheus's two query paths.",
      'ui_config.metrics_proxy.add_headers': 'Headers that it adds, each with `name` and `value`, such as credentials.',
    },
  },
];
