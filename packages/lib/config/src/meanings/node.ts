import type { Topic } from './topic';

export const nodeTopics: readonly Topic[] = [
  {
    title: 'Node',
    meanings: {
      node_name: "The node's name, unique in the datacenter. The default is the host name.",
      node_id: 'A UUID that identifies the node across renames. By default one is generated and kept in `data_dir`.',
      disable_host_node_id:
        "With `false`, a generated node ID is derived from the machine's ID instead of being random.",
      node_meta: 'Labels of the node, which queries, canaries and Autopilot can select by.',
      datacenter: "The name of the agent's datacenter. Agents of one LAN pool must agree on it.",
      data_dir:
        "The directory for the agent's state. It is required, except with `-dev` and for components that attach to an owner, and must survive restarts.",
      pid_file: 'A file that gets the process ID while the agent runs.',
      'locality.region':
        'The region of the node and its services, for [locality-aware routing](../guides/mesh.md#locality-aware-routing).',
      'locality.zone': 'The zone within that region.',
      auto_reload_config: 'Reloads automatically when a configuration file or certificate changes.',
      leave_on_terminate:
        'SIGTERM leaves the cluster instead of only stopping. The default is `true` on client agents, `false` on servers.',
      skip_leave_on_interrupt:
        'SIGINT stops without leaving the cluster. The default is `true` on servers, `false` on client agents.',
    },
  },
  {
    title: 'Components',
    meanings: {
      layout: '`inline` runs all [components](../guides/components.md) in one process, `processes` each in its own.',
      'pieces.run': 'The components that this process runs; by default all.',
      'pieces.owner':
        "Where the [owner](../guides/components.md#the-owner) of the node's state listens, and the other components attach: `host:port` or `unix:///path`.",
      'pieces.servers':
        'The `pieces.owner` of each server. It makes a `catalog-api` or `dns-gateway` a [replica](../guides/components.md#replicas) that belongs to no node.',
      'pieces.token':
        "A long random secret with which a node's components attach. On a server it grants all permissions.",
      'pieces.dns-gateway.token':
        'Another secret, with which only a DNS gateway can attach. Give gateways this one instead.',
      'pieces.gossip.address':
        'Where a separately started `gossip` serves the other components. It reports that to the owner. The default is port 8311, or a free loopback port if the owner is on loopback or a Unix socket.',
      'pieces.health-runner.address': 'The same for `health-runner`, by default port 8321.',
      'pieces.catalog-api.address':
        'The same for `catalog-api`, by default port 8504. For a `dns-gateway` [without an owner](../guides/components.md#gateways-without-a-node), it is the address of the public gRPC API.',
      'pieces.catalog-api.server_name':
        'The name that such a gateway expects in the certificate of that API, by default `server.DATACENTER.DOMAIN`.',
      'pieces.dns-gateway.address': 'The same for `dns-gateway`, by default port 8602.',
      'pieces.raft-core.address': 'It has no effect, because `raft-core` listens at `pieces.owner`.',
      'pieces.dns-gateway.other_addresses': 'It is refused, because every gateway attaches to `pieces.owner`.',
      'pieces.catalog-api.instances':
        'The number of worker processes for HTTP and gRPC. `auto` starts one per two CPU cores, as far as the [memory](limits.md#memory) allows.',
      'pieces.dns-gateway.instances': 'The same for DNS.',
    },
  },
  {
    title: 'Logging',
    meanings: {
      log_level: 'The lowest level that is logged: `trace`, `debug`, `info`, `warn` or `error`.',
      log_json: 'Writes each log line as a JSON object.',
      log_file: 'Also writes the log to this file.',
      log_rotate_bytes: 'Rotates the log file at this size. 0 sets no size limit.',
      log_rotate_duration: 'Rotates the log file at this age.',
      log_rotate_max_files: 'The number of rotated files to keep. 0 keeps all, and -1 none.',
      enable_syslog: 'Also sends the log to the local syslog daemon.',
      syslog_facility: 'The facility of those messages, such as `DAEMON` or `LOCAL3`.',
      enable_debug: 'Serves profiles at `/debug/pprof/`, which `tribune debug` records.',
    },
  },
];
