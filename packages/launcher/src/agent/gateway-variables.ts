import { readOptions, type OptionSpec } from '@tribune/formats/options';
import { messageOf, splitHostPort } from '@tribune/platform';

/** The variables of `docs/reference/dns-gateway.md`. The agent reads `TRIBUNE_ADMIN_ADDRESS` itself. */
const SPECS = {
  'catalog-address': { help: 'host:port of the gRPC API', format: 'address' },
  'dns-address': { help: 'host:port for DNS', default: '127.0.0.1:8600', format: 'address' },
  'admin-address': { help: 'host:port for /readyz', default: '' },
  domain: { help: 'its domain', default: 'consul' },
  datacenter: { help: 'its datacenter', default: 'dc1' },
  'dns-token': { help: 'its token', default: '', isSecret: true },
  'tls-ca-file': { help: "the CA's certificate", default: '' },
  'tls-server-name': { help: 'the name to verify', default: '' },
  'tls-cert-file': { help: 'its certificate', default: '' },
  'tls-key-file': { help: 'its key', default: '' },
} satisfies Record<string, OptionSpec>;

const OTHER_SETTINGS =
  "This gateway reads the variables of the DNS gateway contract. Give it other settings as for an agent, such as -log-level=debug or -hcl 'dns_config { only_passing = true }'.";

/** Returns the flags of an agent that is a gateway without a node, as the variables of the gateway contract describe it. */
export function gatewayFlags(environment: NodeJS.ProcessEnv): readonly string[] | { readonly problem: string } {
  try {
    return flagsOf(readOptions(SPECS, [], environment));
  } catch (error) {
    return { problem: `${messageOf(error)}\n${OTHER_SETTINGS}` };
  }
}

function flagsOf(variables: Readonly<Record<keyof typeof SPECS, string>>): readonly string[] {
  const text = (name: keyof typeof SPECS): string => JSON.stringify(variables[name]);
  const { host = '', port = 0 } = splitHostPort(variables['dns-address']) ?? {};
  const settings = `server = true bind_addr = "127.0.0.1" domain = ${text('domain')} datacenter = ${text('datacenter')}
    addresses { dns = ${JSON.stringify(host)} } ports { dns = ${port} } acl { tokens { dns = ${text('dns-token')} } }
    pieces { catalog-api { address = ${text('catalog-address')} server_name = ${text('tls-server-name')} } }
    tls { internal_rpc {
      ca_file = ${text('tls-ca-file')} cert_file = ${text('tls-cert-file')} key_file = ${text('tls-key-file')}
      verify_server_hostname = ${variables['tls-ca-file'] !== ''}
    } }`;
  return ['-hcl', settings];
}
