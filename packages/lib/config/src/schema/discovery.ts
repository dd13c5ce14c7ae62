import { tenantNameProblem } from '@tribune/tenancy';
import { bool, choice, duration, int, optionalBool, object, objects, text, textMap, texts } from './kinds';
import { group, ignored, reloadable } from './field';
import { networks } from './network';

const LOCAL_COPY = 'the servers push each change to the agent; allow_stale and max_stale limit the age of answers';
const UINT32_MAX = 4294967295;

/** Splits an entry of `stored_answers.services`, which is `SERVICE` or `NAMESPACE/SERVICE`. */
export function storedServiceOf(text: string): { readonly namespace: string | undefined; readonly name: string } {
  const slash = text.indexOf('/');
  return { namespace: slash < 0 ? undefined : text.slice(0, slash), name: text.slice(slash + 1) };
}

function storedServiceProblem(text: string): string | undefined {
  const { namespace, name } = storedServiceOf(text);
  const isValid = /^[^\p{Cc}*]+$/u.test(name) && (namespace === undefined || !tenantNameProblem(namespace));
  return isValid ? undefined : `expected SERVICE or NAMESPACE/SERVICE, got ${JSON.stringify(text)}`;
}

/** What is registered, how it is checked, and how DNS answers. */
export const discoveryFields = {
  service: reloadable(object('services')),
  services: reloadable(objects()),
  check: reloadable(object('checks')),
  checks: reloadable(objects()),
  watches: reloadable(objects()),
  check_update_interval: duration('5m'),
  check_output_max_size: int(
    4096,
    { min: 1 },
    { flag: 'check_output_max_size', help: 'Sets the maximum output size for checks on this agent' },
  ),
  discard_check_output: reloadable(bool(false)),
  enable_script_checks: bool(false, { flag: 'enable-script-checks', help: 'Enables health check scripts.' }),
  enable_local_script_checks: bool(false, {
    flag: 'enable-local-script-checks',
    help: 'Enables health check scripts from configuration file.',
  }),
  /** Not in Consul. */
  external_checks: group({
    enabled: bool(false),
    node_meta: textMap(),
    allowed_networks: networks(),
    denied_networks: networks(),
  }),
  /** Not in Consul. */
  leased_checks: group({ enabled: bool(true) }),
  disable_remote_exec: bool(true),

  domain: text('consul.', { flag: 'domain', help: 'Domain to use for DNS interface.' }),
  alt_domain: text('', { flag: 'alt-domain', help: 'Alternate domain to use for DNS interface.' }),
  recursors: reloadable(
    texts({ flag: 'recursor', help: 'Address of an upstream DNS server. Can be specified multiple times.' }),
  ),
  dns_config: reloadable(
    group({
      allow_stale: bool(true),
      max_stale: duration('87600h'),
      node_ttl: duration('0s'),
      service_ttl: textMap(),
      only_passing: bool(false),
      prefer_locality: bool(false),
      order_by_weight: bool(false),
      enable_truncate: optionalBool(),
      udp_answer_limit: int(3, { min: 0 }),
      a_record_limit: int(0, { min: 0 }),
      disable_compression: bool(false),
      recursor_timeout: duration('2s'),
      recursor_strategy: choice('sequential', ['sequential', 'random', '']),
      enable_additional_node_meta_txt: bool(true),
      soa: group({
        refresh: int(3600, { min: 0, max: UINT32_MAX }),
        retry: int(600, { min: 0, max: UINT32_MAX }),
        expire: int(86400, { min: 0, max: UINT32_MAX }),
        min_ttl: int(0, { min: 0, max: UINT32_MAX }),
      }),
      use_cache: ignored(bool(false), LOCAL_COPY),
      cache_max_age: ignored(duration('0s'), LOCAL_COPY),
      prefer_namespace: bool(false),
    }),
  ),
  stored_answers: group({
    enabled: bool(true),
    max_age: duration('24h', '1s'),
    services: texts({}, storedServiceProblem),
  }),
};
