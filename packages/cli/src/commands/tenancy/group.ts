import { leaf, type Group } from '../node';

const read = () => require('./namespace-read') as typeof import('./namespace-read');
const write = () => require('./namespace-write') as typeof import('./namespace-write');
const deletion = () => require('./namespace-deletion') as typeof import('./namespace-deletion');
const partitions = () => require('./partition') as typeof import('./partition');

export const namespace: Group = {
  kind: 'group',
  synopsis: 'Manages namespaces and their quotas',
  usage: 'namespace <subcommand> [options] [args]',
  about: `  A namespace has its own keys, services, sessions, configuration entries and
  tokens. An operator enables namespaces once for the cluster:

      $ tribune operator tenancy enable

  Create one with a quota, and work in it:

      $ tribune namespace create -name shop -quota-keys 10000
      $ tribune kv put -namespace shop app/color blue

  Show what each namespace uses:

      $ tribune namespace usage`,
  commands: {
    create: leaf('Create a namespace', () => write().namespaceCreate),
    delete: leaf('Delete a namespace and everything in it', () => deletion().namespaceDelete),
    list: leaf('List the namespaces', () => read().namespaceList),
    read: leaf('Read a namespace', () => read().namespaceRead),
    restore: leaf('Undo the deletion of a namespace', () => deletion().namespaceRestore),
    update: leaf('Update a namespace', () => write().namespaceUpdate),
    usage: leaf('Show what namespaces use of their quotas', () => read().namespaceUsage),
    write: leaf('Create or update a namespace from a file', () => write().namespaceWrite),
  },
};

export const partition: Group = {
  kind: 'group',
  synopsis: 'Manages admin partitions',
  usage: 'partition <subcommand> [options] [args]',
  about: `  An admin partition has its own nodes, client agents and namespaces. An operator
  enables partitions once for the cluster:

      $ tribune operator tenancy enable

  Create one, and a namespace in it:

      $ tribune partition create -name eu
      $ tribune namespace create -partition eu -name shop`,
  commands: {
    create: leaf('Create an admin partition', () => partitions().partitionCreate),
    delete: leaf('Delete an admin partition and everything in it', () => partitions().partitionDelete),
    list: leaf('List the admin partitions', () => partitions().partitionList),
    read: leaf('Read an admin partition', () => partitions().partitionRead),
    update: leaf('Update an admin partition', () => partitions().partitionUpdate),
    write: leaf('Create or update an admin partition from a file', () => partitions().partitionWrite),
  },
};
