import { bool, choice, duration, int, objects, opaque, optionalBool, positive, text, textMap, texts } from './kinds';
import { group, ignored, inert, reloadable } from './field';
import { GONE } from './unsupported-fields';
import { byPlace, united } from './unite';

const noUpdateCheck = ignored(bool(false), 'an agent never checks for updates', true);

const ALWAYS_CURRENT = 'local data is always current, so there is nothing to refresh';
const NO_CIRCONUS = 'metrics are not sent to Circonus; use statsd, or scrape GET /metrics';
/** Go's names. */
export const SYSLOG_FACILITIES = [
  ...['KERN', 'USER', 'MAIL', 'DAEMON', 'AUTH', 'SYSLOG', 'LPR', 'NEWS', 'UUCP', 'CRON', 'AUTHPRIV', 'FTP'],
  ...['LOCAL0', 'LOCAL1', 'LOCAL2', 'LOCAL3', 'LOCAL4', 'LOCAL5', 'LOCAL6', 'LOCAL7'],
].map((name) => name.toLowerCase());
const NAME = /^[a-z0-9_-]+$/;
const basicName = (what: string) => (given: string) =>
  NAME.test(given) ? undefined : `${what} may hold only lower-case letters, digits, "-" and "_"`;

/** Who this agent is, what it keeps on disk, and how it logs. */
export const identityFields = {
  node_name: text('', {
    flag: 'node',
    help: 'Name of this node. Must be unique in the cluster. Defaults to the host name.',
  }),
  node_id: text('', {
    flag: 'node-id',
    help: 'A unique ID for this node across space and time. Defaults to a randomly-generated ID that persists in the data-dir.',
  }),
  node_meta: reloadable(
    textMap({
      flag: 'node-meta',
      help: 'An arbitrary metadata key/value pair for this node, of the format `key:value`. Can be specified multiple times.',
    }),
  ),
  disable_host_node_id: bool(true, {
    flag: 'disable-host-node-id',
    help: 'Setting this to false derives a new node ID from the ID of the host instead of making a random one.',
  }),
  datacenter: text('dc1', { flag: 'datacenter', help: 'Datacenter of the agent.' }, (given) =>
    basicName('a datacenter')(given.toLowerCase()),
  ),
  primary_datacenter: text('', {}, (given) =>
    given === '' ? undefined : basicName('a datacenter')(given.toLowerCase()),
  ),
  data_dir: text('', { flag: 'data-dir', help: 'Path to a data directory to store agent state.' }),
  pid_file: text('', { flag: 'pid-file', help: 'Path to file to store agent PID.' }),
  partition: text('', {
    flag: 'partition',
    help: 'The admin partition that a client agent joins. Defaults to the partition "default".',
  }),
  segment: text('', {
    flag: 'segment',
    help: 'The network segment that a client agent joins. Defaults to that of all agents without this flag.',
  }),
  segments: objects(),
  locality: group({ region: text(''), zone: text('') }),
  /** Of Consul's RPC. */
  protocol: inert(
    int(2, { min: 2, max: 3 }, { flag: 'protocol', help: 'Sets the protocol version. Defaults to latest.' }),
  ),
  layout: choice('inline', ['inline', 'processes'], {
    flag: 'layout',
    help: 'How the components of the agent run: "inline" in one process, or "processes", each in its own.',
  }),

  log_level: reloadable(
    choice('info', ['trace', 'debug', 'info', 'warn', 'err', 'error'], {
      flag: 'log-level',
      help: 'Log level of the agent.',
    }),
  ),
  log_json: bool(false, { flag: 'log-json', help: 'Output logs in JSON format.' }),
  log_file: text('', { flag: 'log-file', help: 'Path to the file the logs get written to' }),
  log_rotate_bytes: int(
    0,
    { min: 0 },
    { flag: 'log-rotate-bytes', help: 'Maximum number of bytes that should be written to a log file' },
  ),
  log_rotate_duration: duration('24h', '0s', {
    flag: 'log-rotate-duration',
    help: 'Time after which log rotation needs to be performed',
  }),
  log_rotate_max_files: int(
    0,
    {},
    { flag: 'log-rotate-max-files', help: 'Maximum number of log file archives to keep' },
  ),
  enable_syslog: bool(false, { flag: 'syslog', help: 'Enables logging to syslog.' }),
  syslog_facility: text('LOCAL0'),

  telemetry: group({
    prometheus_retention_time: reloadable(duration('0s')),
    disable_hostname: reloadable(bool(false)),
    metrics_prefix: reloadable(text('consul')),
    prefix_filter: reloadable(texts()),
    filter_default: reloadable(bool(true)),
    enable_host_metrics: bool(false),
    disable_per_tenancy_usage_metrics: reloadable(bool(false)),
    disable_compat_1_9: ignored(opaque(), GONE),
    'disable_compat_1.9': ignored(opaque(), GONE),
    retry_failed_connection: inert(bool(true)),
    certificate: reloadable(
      group({
        enabled: bool(true),
        critical_threshold_days: int(7, { min: 0 }),
        warning_threshold_days: int(30, { min: 0 }),
        info_threshold_days: ignored(int(90), 'the log warns of certificates from warning_threshold_days on'),
        exclude_auto_renewable: ignored(bool(false), 'all certificates have metrics'),
        cache_duration: ignored(duration('5m'), 'metrics of certificates are always current'),
      }),
    ),
    dogstatsd_tags: texts(),
    statsd_address: text(''),
    statsite_address: text(''),
    dogstatsd_addr: text(''),
    ...circonus(),
  }),
  disable_update_check: noUpdateCheck,
  disable_anonymous_signature: noUpdateCheck,
  enable_debug: reloadable(bool(false)),
  experiments: ignored(texts(), 'there are no experiments'),
  snapshot_agent: united(byPlace),
  follow_consul: optionalBool(),
  import_consul_state: bool(true),
  import_partial: bool(false),
  auto_reload_config: bool(false, {
    flag: 'auto-reload-config',
    help: 'Watches config files for changes and auto reloads the files when modified.',
  }),
  cache: group({
    entry_fetch_rate: ignored(positive(Infinity), ALWAYS_CURRENT),
    entry_fetch_rate_limit: ignored(positive(Infinity), ALWAYS_CURRENT),
    entry_fetch_max_burst: ignored(int(2, { min: 1 }), ALWAYS_CURRENT),
  }),
};

function circonus() {
  return {
    circonus_api_app: ignored(text(''), NO_CIRCONUS),
    circonus_api_token: ignored(text(''), NO_CIRCONUS),
    circonus_api_url: ignored(text(''), NO_CIRCONUS),
    circonus_broker_id: ignored(text(''), NO_CIRCONUS),
    circonus_broker_select_tag: ignored(text(''), NO_CIRCONUS),
    circonus_check_display_name: ignored(text(''), NO_CIRCONUS),
    circonus_check_force_metric_activation: ignored(text(''), NO_CIRCONUS, 'false'),
    circonus_check_id: ignored(text(''), NO_CIRCONUS),
    circonus_check_instance_id: ignored(text(''), NO_CIRCONUS),
    circonus_check_search_tag: ignored(text(''), NO_CIRCONUS),
    circonus_check_tags: ignored(text(''), NO_CIRCONUS),
    circonus_submission_interval: ignored(text(''), NO_CIRCONUS),
    circonus_submission_url: ignored(text(''), NO_CIRCONUS),
  };
}
