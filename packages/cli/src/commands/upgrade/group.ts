import { leaf, type Group } from '../node';

export const upgrade: Group = {
  kind: 'group',
  synopsis: 'Prepares an upgrade to this version',
  usage: 'upgrade <subcommand> [options] [args]',
  about: `  See what this version would change for a running cluster and one of its agents:

      $ tribune upgrade check /etc/tribune.d`,
  commands: {
    check: leaf(
      'Names what an upgrade would change',
      () => (require('./check') as typeof import('./check')).upgradeCheck,
    ),
  },
};
