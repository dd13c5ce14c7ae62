import { AUTHORITY_PROVIDERS } from '@tribune/model';
import { bool, choice, duration, float, objects, opaque, optionalBool, text, texts } from './kinds';
import { group, ignored, inert, reloadable } from './field';
import { byMember, united } from './unite';

export const ENTERPRISE = 'this is a feature of Consul Enterprise';
export const GONE = 'later versions of Consul do not have it and reject it';

/** The service mesh and Consul Enterprise. */
export const unsupportedFields = {
  connect: group({
    enabled: optionalBool(),
    ca_provider: choice('', [...AUTHORITY_PROVIDERS, '']),
    ca_config: united(byMember),
    enable_mesh_gateway_wan_federation: bool(false),
    enable_serverless_plugin: ignored(bool(false), 'the extension builtin/aws/lambda needs none'),
    test_ca_leaf_root_change_spread: inert(opaque()),
    virtual_ip_cidr_v4: text(''),
    virtual_ip_cidr_v6: text(''),
    address_family: choice('', ['ipv4', 'ipv6', '']),
  }),
  default_intention_policy: choice('', ['', 'allow', 'deny']),
  primary_gateways: texts({
    flag: 'primary-gateway',
    help: 'host:port of a mesh gateway in the primary datacenter, for the first contact.',
  }),
  primary_gateways_interval: duration('30s'),
  xds: group({ update_max_per_second: inert(float(250)) }),
  config_entries: reloadable(group({ bootstrap: objects() })),
  federation_state_anti_entropy_sync_interval: inert(opaque()),

  cloud: ignored(opaque(), 'HashiCorp Cloud Platform is not supported', {}),
  license_path: ignored(text(''), ENTERPRISE),
  reporting: ignored(opaque(), ENTERPRISE, {}),
};

/** Consul knows these keys and overwrites them with values of its own. */
export const overwrittenFields = {
  ae_interval: inert(opaque()),
  build_date: inert(opaque()),
  check_deregister_interval_min: inert(opaque()),
  check_reap_interval: inert(opaque()),
  consul: inert(opaque()),
  license_poll_base_time: inert(opaque()),
  license_poll_max_time: inert(opaque()),
  license_update_base_time: inert(opaque()),
  license_update_max_time: inert(opaque()),
  revision: inert(opaque()),
  segment_limit: inert(opaque()),
  segment_name_limit: inert(opaque()),
  sync_coordinate_interval_min: inert(opaque()),
  sync_coordinate_rate_target: inert(opaque()),
  version: inert(opaque()),
  version_metadata: inert(opaque()),
  version_prerelease: inert(opaque()),
};
