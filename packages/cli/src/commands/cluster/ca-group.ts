import { leaf, type Group } from '../node';

export const clusterCa: Group = {
  kind: 'group',
  synopsis: "Rotates the CA of the agents' certificates",
  usage: 'cluster ca <subcommand> [options]',
  about: `  This command has subcommands for the CA that "tribune cluster init" created.
  That of the service mesh belongs to "tribune connect ca".

  Replace the CA, and end the trust in the former one three days later:

      $ tribune cluster ca rotate
      $ tribune cluster ca retire`,
  commands: {
    retire: leaf('Ends the trust in former CAs', () => (require('./ca') as typeof import('./ca')).clusterCaRetire),
    rotate: leaf('Replaces the CA', () => (require('./ca') as typeof import('./ca')).clusterCaRotate),
  },
};
