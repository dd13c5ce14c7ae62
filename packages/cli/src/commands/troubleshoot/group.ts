import { leaf, type Group } from '../node';

export const troubleshoot: Group = {
  kind: 'group',
  synopsis: 'Finds out why agents or services do not reach each other',
  usage: 'troubleshoot <subcommand> [options]',
  about: `  This command has subcommands for troubleshooting agents and the service mesh.

  List the upstreams of the Envoy proxy on this machine:

      $ tribune troubleshoot upstreams

  Find out why a service does not reach one of them:

      $ tribune troubleshoot proxy -upstream-envoy-id db`,
  commands: {
    'dns-gateway': leaf(
      'Checks a DNS server against the contract of a gateway',
      () => (require('./dns-gateway') as typeof import('./dns-gateway')).troubleshootDnsGateway,
    ),
    ports: leaf(
      'Prints open and closed ports on the server',
      () => (require('./ports') as typeof import('./ports')).troubleshootPorts,
    ),
    proxy: leaf(
      'Troubleshoots service mesh issues from the current envoy instance',
      () => (require('./proxy') as typeof import('./proxy')).troubleshootProxy,
    ),
    upstreams: leaf(
      'Get upstream envoy identifiers for the current envoy instance',
      () => (require('./upstreams') as typeof import('./upstreams')).troubleshootUpstreams,
    ),
  },
};
