import { leaf, type Group } from '../node';

export const config: Group = {
  kind: 'group',
  synopsis: 'Interact with the centralized configurations',
  usage: 'config <subcommand> [options] [args]',
  about: `  This command has subcommands for interacting with the centralized configuration
  system. Here are some simple examples.

  Write a config:

      $ tribune config write web.serviceconf.hcl

  Read a config:

      $ tribune config read -kind service-defaults -name web

  List all configs for a type:

      $ tribune config list -kind service-defaults

  Delete a config:

      $ tribune config delete -kind service-defaults -name web`,
  commands: {
    delete: leaf(
      'Delete a centralized config entry',
      () => (require('./delete') as typeof import('./delete')).configDelete,
    ),
    diff: leaf(
      'Compare two versions of a centralized config entry',
      () => (require('./diff') as typeof import('./diff')).configDiff,
    ),
    history: leaf(
      'List the versions of a centralized config entry',
      () => (require('./history') as typeof import('./history')).configHistory,
    ),
    list: leaf(
      'List centralized config entries of a given kind',
      () => (require('./read') as typeof import('./read')).configList,
    ),
    read: leaf('Read a centralized config entry', () => (require('./read') as typeof import('./read')).configRead),
    restore: leaf(
      'Restore an earlier version of a centralized config entry',
      () => (require('./restore') as typeof import('./restore')).configRestore,
    ),
    write: leaf(
      'Create or update a centralized config entry',
      () => (require('./write') as typeof import('./write')).configWrite,
    ),
  },
};
