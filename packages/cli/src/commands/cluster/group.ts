import { leaf, type Group } from '../node';
import { clusterCa } from './ca-group';

const invitations = () => require('./invite') as typeof import('./invite');

const invite: Group = {
  kind: 'group',
  synopsis: 'Creates, lists and revokes invitations',
  usage: 'cluster invite <subcommand> [options]',
  about: `  A machine needs an invitation for "tribune cluster join".

  Invite client agents, or one server:

      $ tribune cluster invite create
      $ tribune cluster invite create -server`,
  commands: {
    create: leaf('Creates an invitation', () => invitations().inviteCreate),
    list: leaf('Lists the invitations', () => invitations().inviteList),
    revoke: leaf('Revokes an invitation', () => invitations().inviteRevoke),
  },
};

export const cluster: Group = {
  kind: 'group',
  synopsis: 'Founds and joins a secure cluster',
  usage: 'cluster <subcommand> [options] [args]',
  about: `  These commands set up a cluster with TLS, a gossip key and ACLs.

  On the first server:

      $ tribune cluster init

  On each other machine, with an invitation that the first command has printed:

      $ tribune cluster join`,
  commands: {
    ca: clusterCa,
    init: leaf('Founds a cluster on this machine', () => (require('./init') as typeof import('./init')).clusterInit),
    invite,
    join: leaf('Joins a cluster with an invitation', () => (require('./join') as typeof import('./join')).clusterJoin),
  },
};
