import { leaf, type Group } from '../node';

const load = () => require('./ca') as typeof import('./ca');
const ca: Group = {
  kind: 'group',
  synopsis: "Shows and changes the mesh's certificate authority",
  usage: 'connect ca <subcommand> [options] [args]',
  about: `  This command has subcommands for the certificate authority of the service mesh.

  Get the configuration:

      $ tribune connect ca get-config

  Update the configuration:

      $ tribune connect ca set-config -config-file ca.json`,
  commands: {
    'get-config': leaf('Displays the configuration of the certificate authority', () => load().caGetConfig),
    'set-config': leaf('Modifies the configuration of the certificate authority', () => load().caSetConfig),
  },
};

export const connect: Group = {
  kind: 'group',
  synopsis: 'Runs and configures proxies of the service mesh',
  usage: 'connect <subcommand> [options] [args]',
  about: `  This command has subcommands for the service mesh.

  Start an Envoy as the sidecar of a service that was registered with one:

      $ tribune connect envoy -sidecar-for web`,
  commands: {
    ca,
    envoy: leaf(
      'Starts an Envoy proxy, or prints its configuration',
      () => (require('./envoy/envoy') as typeof import('./envoy/envoy')).connectEnvoy,
    ),
    expose: leaf(
      'Lets clients outside of the mesh reach a service',
      () => (require('./expose') as typeof import('./expose')).connectExpose,
    ),
    proxy: leaf(
      'Runs a small proxy for one service, without Envoy',
      () => (require('./proxy/proxy') as typeof import('./proxy/proxy')).connectProxy,
    ),
    'redirect-traffic': leaf(
      'Redirects connections to a transparent proxy',
      () =>
        (require('./redirect/redirect-traffic') as typeof import('./redirect/redirect-traffic')).connectRedirectTraffic,
    ),
    rejections: leaf(
      'Lists what Envoy proxies have rejected, and why',
      () => (require('./rejections') as typeof import('./rejections')).connectRejections,
    ),
  },
};
