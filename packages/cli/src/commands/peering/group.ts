import { leaf, type Group } from '../node';

const connect = () => require('./connect') as typeof import('./connect');
const read = () => require('./read') as typeof import('./read');

export const peering: Group = {
  kind: 'group',
  synopsis: 'Create and manage peering connections between Consul clusters',
  usage: 'peering <subcommand> [options] [args]',
  about: `  Peered clusters use services of each other, and share nothing else.

  In one cluster, generate a token for the other, and export a service to it:

      $ tribune peering generate-token -name west > west.token
      $ tribune services export -name web -consumer-peers west

  In the other, connect with the token:

      $ tribune peering establish -name east -peering-token @west.token

  Show the state of the connection:

      $ tribune peering read -name east`,
  commands: {
    delete: leaf('Delete a peering connection', () => connect().peeringDelete),
    establish: leaf('Establish a peering connection', () => connect().peeringEstablish),
    'exported-services': leaf('Lists exported services to a peer', () => read().peeringExportedServices),
    'generate-token': leaf('Generate a peering token', () => connect().peeringGenerateToken),
    list: leaf('List peering connections', () => read().peeringList),
    read: leaf('Read a peering connection', () => read().peeringRead),
  },
};
