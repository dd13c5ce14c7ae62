import type { Topic } from './topic';

export const discoveryTopics: readonly Topic[] = [
  {
    title: 'Services and checks',
    meanings: {
      service:
        'A [service instance](../concepts/services.md) to register, with the fields of a [service definition](http-records.md#servicedefinition) in snake_case. The main ones are:',
      'service.name': 'The name that others discover it by.',
      'service.id': 'Distinguishes instances on one node; by default the name.',
      'service.address': "Where it listens; by default the node's address.",
      'service.port': 'Its port.',
      'service.tags': 'Strings that DNS names and queries can select by.',
      'service.meta': 'Labels that filters can select by.',
      'service.check': 'Its health check; `checks` takes several.',
      'service.connect': '`{ sidecar_service {} }` also registers its [proxy](../guides/mesh.md).',
      'service.token': 'The ACL token that registers it.',
      services: 'Several service instances.',
      check:
        'A health check of the node, or of `service_id`, with the fields of a [check definition](http-records.md#checkdefinition) in snake_case. The main ones are:',
      'check.name': "The check's name.",
      'check.http': 'A URL to request. 2xx is passing, 429 a warning, and anything else critical.',
      'check.expected_status': 'The HTTP status codes that are passing instead of 2xx, such as `"200-299,401"`.',
      'check.expected_body': 'A regular expression that the body of the HTTP response must contain.',
      'check.tcp': 'A `host:port` that must accept a connection.',
      'check.grpc': 'A `host:port/service` that implements the gRPC health protocol.',
      'check.args': 'A command to run. Exit code 0 is passing, 1 a warning, and anything else critical.',
      'check.ttl': 'The application must report its own status within this time.',
      'check.interval': 'The time between runs.',
      'check.timeout': 'A run that takes longer is critical.',
      'check.start_period': 'Failures before the first success do not count for this long.',
      'check.deregister_critical_service_after': 'Deregisters the instance when it has been critical for this long.',
      checks: 'Several health checks.',
      check_update_interval: 'How long the changed output of a passing check may wait for its sync to the catalog.',
      check_output_max_size: "The number of bytes of a check's output that are kept.",
      discard_check_output: "Keeps the checks' output out of the catalog, which saves writes.",
      enable_local_script_checks: 'Allows script and Docker checks in configuration files.',
      enable_script_checks:
        'Also allows them in HTTP registrations, which [lets API clients run commands](../concepts/security.md#script-checks-and-remote-execution).',
      enable_agent_tls_for_checks:
        "Checks use the agent's CA and client certificate: those of `tls.internal_rpc`, or else of `tls.https`.",
      'external_checks.enabled':
        'This server runs its share of the [checks of external nodes](../guides/health-checks.md#external-nodes).',
      'external_checks.node_meta':
        'The metadata that marks a node as external. The default is `{ external-node = "true" }`.',
      'external_checks.allowed_networks':
        'The only networks, in CIDR notation, to which the checks of external nodes and of leased instances may connect. By default they [may reach](security-rules.md#checks-that-servers-run) all but loopback, link-local and similar addresses. On any agent, it also opens such addresses to the [checks that other machines register](../concepts/security.md#checks-from-other-machines).',
      'external_checks.denied_networks':
        'Networks to which none of these checks may connect, even if those are allowed.',
      'leased_checks.enabled':
        'This server runs its share of the checks of [instances without an agent](../guides/applications.md#instances-without-an-agent). If no server does, those checks are [critical](security-rules.md#stop-servers-from-running-checks).',
      watches:
        'Commands (`args`) or HTTP handlers that the agent calls when data of a `type` changes, as [`tribune watch`](commands.md#tribune-watch) does.',
      disable_remote_exec: 'With `false`, the agent runs the commands of `tribune exec`.',
    },
  },
  {
    title: 'DNS',
    meanings: {
      domain: 'The domain for which the agent serves [DNS](../concepts/dns.md).',
      alt_domain: 'A second domain with the same names.',
      recursors: 'DNS servers to which queries for other domains are forwarded.',
      'dns_config.recursor_strategy': 'The order in which they are tried: `sequential` or `random`.',
      'dns_config.recursor_timeout': 'How long each may take.',
      'dns_config.node_ttl': "How long resolvers may cache a node's records.",
      'dns_config.service_ttl':
        'The same for services, by name. A name can end with `*`, and `*` alone is the default.',
      'dns_config.order_by_weight':
        'An A or AAAA record comes first [in proportion to its weight](../guides/maintenance.md#weights-for-clients-without-srv).',
      'dns_config.allow_stale':
        'If it is `false`, each query [needs the leader](../concepts/dns.md#limit-the-age-of-answers), and gets SERVFAIL without one.',
      'dns_config.max_stale': 'Queries get SERVFAIL once the agent has not reached a leader for this long.',
      'dns_config.only_passing': 'Also omits instances with a warning, not only critical ones.',
      'dns_config.prefer_locality': "Lists instances in the agent's zone first, then those in its region.",
      'dns_config.prefer_namespace':
        '`web.service.X` names the namespace X instead of a datacenter. It has no effect while namespaces are disabled, and gets a warning unless `tenancy.enabled` or `partition` is set.',
      'dns_config.udp_answer_limit': 'The maximum number of records in a UDP response to a client without EDNS.',
      'dns_config.a_record_limit': 'The maximum number of A and AAAA records for a service. 0 is unlimited.',
      'dns_config.enable_truncate':
        'Sets the TC flag when a UDP response omits records, so that clients retry over TCP. By default, only SRV responses that are cut for their size get it.',
      'dns_config.disable_compression': 'Writes names in responses without compression.',
      'dns_config.enable_additional_node_meta_txt': "Adds the nodes' metadata to responses, as TXT records.",
      'dns_config.soa.min_ttl': 'The seconds for which resolvers may cache that a name does not exist.',
      'dns_config.soa.refresh': "The SOA record's refresh interval, in seconds.",
      'dns_config.soa.retry': 'Its retry interval, in seconds.',
      'dns_config.soa.expire': 'Its expiry time, in seconds.',
      'stored_answers.enabled':
        'A client agent stores the discovery answers that it has used, and [serves them while no server responds](../concepts/dns.md#during-an-outage).',
      'stored_answers.max_age': 'How long after a server last confirmed it a stored answer is served.',
      'stored_answers.services':
        'Services to store even if nobody has asked for them, as `web` or `NAMESPACE/web`. The DNS token must be able to read them.',
    },
  },
  {
    title: 'Service mesh',
    meanings: {
      'connect.enabled': 'Enables the [service mesh](../guides/mesh.md), on servers. It is on by default.',
      default_intention_policy:
        '`allow` or `deny` for calls that no intention matches. The default follows `acl.default_policy`, even without `acl.enabled`. A `deny` on a server holds for all its proxies, and one on a client agent for the proxies there.',
      'connect.ca_provider':
        "Who holds the root of a new cluster's [CA](../guides/certificate-authority.md): `consul` (built in, the default), `vault` or `aws-pca`.",
      'connect.ca_config':
        "That CA's settings: those of [Vault](../guides/vault.md#vault-as-the-meshs-ca) or [AWS](../guides/certificate-authority.md#aws-private-ca), and these:",
      'connect.ca_config.leaf_cert_ttl':
        'The lifetime of service and agent certificates, 1h to 8760h; 72h by default. They are renewed after 60 to 90 % of it.',
      'connect.ca_config.intermediate_cert_ttl':
        'The lifetime of intermediate CAs, at least three times as long; 8760h by default.',
      'connect.ca_config.root_cert_ttl': 'The lifetime of the next root; 87600h by default.',
      'connect.ca_config.private_key_type': '`ec` (the default) or `rsa`.',
      'connect.ca_config.private_key_bits': '224, 256 (the default), 384 or 521 for `ec`; 2048 or 4096 for `rsa`.',
      'connect.ca_config.private_key':
        'Your own root key, in PEM. The API shows it as `<hidden>`. Omitting it later rotates the root.',
      'connect.ca_config.root_cert': 'Your own root certificate, in PEM.',
      'connect.ca_config.csr_max_per_second': 'The certificates that each server signs per second; 50 by default.',
      'connect.ca_config.csr_max_concurrent': 'The certificates that each server signs at a time, if that rate is 0.',
      'connect.ca_config.cluster_id': "A UUID that determines the mesh's trust domain; by default a random one.",
      'connect.virtual_ip_cidr_v4':
        "The range of the services' virtual addresses; 240.0.0.0/4 by default. It must match on all servers, and changing it renumbers every service.",
      'connect.virtual_ip_cidr_v6': 'The same if the servers use IPv6; 2000::/3 by default.',
      'connect.address_family':
        "`ipv4` or `ipv6`: the family of the proxies' loopback addresses on this node, and on servers that of the virtual addresses. By default it is that of the advertised address.",
      'config_entries.bootstrap': 'Configuration entries that the leader creates if they do not exist.',
      enable_central_service_config:
        "Merges `proxy-defaults` and `service-defaults` into the agent's responses about its proxies.",
      'feature_gates.bootstrap':
        'A new cluster\'s experimental features, such as `{ "localized-dns" = true }`. Later, use `tribune operator feature set`.',
      'performance.enable_xds_load_balancing':
        'Lets a server [move surplus proxies](../guides/mesh.md#scaling-to-many-proxies) to the others.',
    },
  },
];
