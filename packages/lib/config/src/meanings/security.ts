import type { Topic } from './topic';

export const securityTopics: readonly Topic[] = [
  {
    title: 'ACLs',
    meanings: {
      'acl.enabled':
        'Enables [access control](../concepts/acls.md). Set it on all agents. A server enforces at least the [ACL mode](../guides/access-control.md#the-acl-mode) of its cluster.',
      'acl.default_policy': '`allow` or `deny` for requests that no rule matches.',
      'acl.down_policy':
        'What a client agent does with a token while no server responds: `extend-cache` and `async-cache` use its last known permissions, `allow` and `deny` decide for all. It also applies to a [secondary without its primary](../guides/datacenters.md#revocation).',
      'acl.token_ttl':
        "How long a client agent without news from a leader trusts a token's permissions for `/v1/agent`, and a secondary [trusts its copies](../guides/datacenters.md#revocation).",
      'acl.policy_ttl': 'Takes the place of `acl.token_ttl` for the copies of a secondary, if it is shorter.',
      'acl.role_ttl': 'The same, unless it is zero.',
      'acl.enable_key_list_policy': 'Requires the `list` permission, not only `read`, to list a prefix.',
      'acl.enable_service_envoy_overrides':
        'Accepts [Lua, Wasm and raw Envoy JSON](../concepts/security.md#code-and-configuration-for-envoy) without `mesh:write`.',
      'acl.enable_token_persistence':
        'Keeps agent tokens that were set through the API across restarts, until the files name another token. It is on by default.',
      'acl.enable_token_replication':
        'Replicates all global tokens into this secondary datacenter, and allows local tokens there.',
      'acl.tokens.initial_management':
        'The secret of a management token that the servers create, instead of `tribune acl bootstrap`. They do that once for each secret, so a deleted token stays deleted.',
      'acl.tokens.agent': "The token for the agent's own writes, such as registering its node.",
      'acl.tokens.default': 'The token for requests that have none; by default the anonymous token.',
      'acl.tokens.dns': 'The token for DNS queries. It must read services and nodes.',
      'acl.tokens.config_file_service_registration':
        'The token that registers services and checks from files that name none.',
      'acl.tokens.agent_recovery': "A secret that opens this agent's `/v1/agent` even while no server responds.",
      'acl.tokens.replication': 'The token with which a secondary datacenter replicates from the primary.',
      'acl.token_files.*':
        'A file with the token of that name in `acl.tokens`, which it overrides. The agent notices a change within two seconds.',
      'audit.enabled': 'Writes an [audit log](../guides/access-control.md#audit-log).',
      'audit.sink':
        'Its files, as named blocks with `path`, and optionally `mode`, `rotate_bytes`, `rotate_duration` and `rotate_max_files`.',
    },
  },
  {
    title: 'TLS',
    meanings: {
      'tls.*.ca_file':
        'A PEM file with the trusted CAs. `*` is `internal_rpc` (between agents), `https`, `grpc`, or `defaults` for all three.',
      'tls.*.ca_path': 'A directory of such files.',
      'tls.*.cert_file': "The agent's certificate, in PEM.",
      'tls.*.key_file': 'Its private key.',
      'tls.*.verify_incoming': 'Requires clients to present a certificate from a trusted CA.',
      'tls.*.verify_outgoing': "Uses TLS for connections to servers, and verifies the servers' certificates.",
      'tls.*.verify_server_hostname':
        'Accepts as a server only a certificate for `server.<datacenter>.<domain>`. Only `internal_rpc` and `defaults` have it.',
      'tls.*.tls_min_version': 'The oldest version that listeners accept, such as `TLSv1_3`.',
      'tls.*.tls_cipher_suites': 'The TLS 1.2 cipher suites that listeners accept, separated by commas.',
      'tls.*.tls_ecdh_curves':
        "The key exchange groups that listeners accept, separated by commas. Outgoing connections, also gRPC between agents, offer Node's default groups, so set it on every agent.",
      'tls.*.use_auto_cert':
        'Serves gRPC with the certificate from `auto_encrypt` or `auto_config`. Only `grpc` has it.',
      tls_prefer_server_cipher_suites: 'Is deprecated, and ignored with a warning.',
      cluster_ca:
        "Takes the agent's certificate from the [cluster's own CA](../guides/tls.md#the-clusters-own-ca), which `tribune cluster init` creates in `data_dir`.",
      'auto_encrypt.allow_tls': 'Lets a server issue certificates to client agents.',
      'auto_encrypt.tls': 'Lets a client agent get and renew its certificate from the servers.',
      'auto_encrypt.dns_san': 'Further host names for that certificate.',
      'auto_encrypt.ip_san': 'Further addresses for it.',
      'auto_config.enabled':
        'Lets a client agent [exchange a JWT](../guides/tls.md#automatic-client-configuration) for its certificate, gossip key and token.',
      'auto_config.intro_token': 'That JWT.',
      'auto_config.intro_token_file': 'A file that contains it.',
      'auto_config.server_addresses': 'Addresses or auto-join queries of the servers to ask.',
      'auto_config.dns_sans': 'Further host names for the certificate.',
      'auto_config.ip_sans': 'Further addresses for it.',
      'auto_config.authorization.enabled': 'Lets a server accept such requests.',
      'auto_config.authorization.static':
        "How it verifies the JWT: the issuer's keys, `bound_issuer`, `bound_audiences`, `claim_mappings` and `claim_assertions`.",
    },
  },
  {
    title: 'Gossip encryption',
    meanings: {
      encrypt: 'The first gossip key, from `tribune keygen`. A keyring in `data_dir` takes precedence.',
      encrypt_verify_incoming:
        'Drops unencrypted gossip. Disable it only [while you introduce encryption](../guides/tls.md#gossip-encryption).',
      encrypt_verify_outgoing: 'Encrypts outgoing gossip. The same applies.',
      disable_keyring_file: 'Keeps the keyring only in memory, so installed keys are lost at a restart.',
    },
  },
];
