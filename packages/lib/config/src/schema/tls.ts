import { group, ignored, reloadable, retired } from './field';
import { bool, opaque, optionalBool, optionalText, secret, text, texts } from './kinds';
import { asGroup, united } from './unite';

const files = () => ({
  ca_file: optionalText(),
  ca_path: optionalText(),
  cert_file: optionalText(),
  key_file: optionalText(),
  tls_min_version: optionalText(),
  tls_cipher_suites: optionalText(),
  tls_ecdh_curves: optionalText(),
  verify_incoming: optionalBool(),
  verify_outgoing: optionalBool(),
});

/** In each part, what is not given comes from `defaults`. */
const protocol = () => group({ ...files(), verify_server_hostname: optionalBool(), use_auto_cert: optionalBool() });

/** How connections are encrypted and authenticated. The keys outside `tls` are older names, which still work. */
export const tlsFields = {
  tls: reloadable(group({ defaults: protocol(), internal_rpc: protocol(), https: protocol(), grpc: protocol() })),
  ca_file: retired(optionalText(), 'tls.defaults.ca_file'),
  ca_path: retired(optionalText(), 'tls.defaults.ca_path'),
  cert_file: retired(optionalText(), 'tls.defaults.cert_file'),
  key_file: retired(optionalText(), 'tls.defaults.key_file'),
  tls_min_version: retired(optionalText(), 'tls.defaults.tls_min_version'),
  tls_cipher_suites: retired(optionalText(), 'tls.defaults.tls_cipher_suites'),
  verify_incoming: retired(optionalBool(), 'tls.defaults.verify_incoming'),
  verify_incoming_https: retired(optionalBool(), 'tls.https.verify_incoming'),
  verify_incoming_rpc: retired(optionalBool(), 'tls.internal_rpc.verify_incoming'),
  verify_outgoing: retired(optionalBool(), 'tls.defaults.verify_outgoing'),
  verify_server_hostname: retired(optionalBool(), 'tls.internal_rpc.verify_server_hostname'),
  enable_agent_tls_for_checks: bool(false),
  cluster_ca: bool(false),
  auto_encrypt: group({ allow_tls: bool(false), tls: bool(false), dns_san: texts(), ip_san: texts() }),
  auto_config: group({
    enabled: bool(false),
    intro_token: secret(),
    intro_token_file: text(''),
    server_addresses: texts(),
    dns_sans: texts(),
    ip_sans: texts(),
    authorization: group({ enabled: bool(false), static: united(asGroup) }),
  }),
  server_name: ignored(text(''), 'servers are verified as server.DATACENTER.DOMAIN'),
  tls_prefer_server_cipher_suites: opaque(),
};
