/** What an upgrade to this version changes that a working setup can depend on. */
import { LEVEL, levelOf, memberRefusal } from '@tribune/model';
import type { Change, Inspected } from './change';
import { HEALTH_CHECKS } from './health-checks';
import { isServer } from './running';
import { SETTINGS } from './settings';
import { STORED_OBJECTS } from './stored-objects';

const SAME_DEFAULT_POLICY = 'With ACLs, all servers need the same acl.default_policy. A weaker one refuses to start.';

export const CHANGES: readonly Change[] = [
  {
    name: 'versions',
    find: ({ running }) => running.members.flatMap((member) => memberRefusal(member) ?? []),
  },
  { name: 'level', note: risingLevel },
  {
    name: 'configuration',
    find: ({ local }) => local?.problems.map((problem) => `The agent would not start: ${problem}`) ?? [],
    note: ({ local }) =>
      local ? (local.config?.warnings ?? []) : ['No configuration was named, so only the cluster was checked.'],
  },
  {
    name: 'validation',
    find: ({ local }) => local?.refusals.map((problem) => `"tribune validate" will fail: ${problem}`) ?? [],
  },
  { name: 'acl-mode', find: serversWithoutAcls, note: ownDefaultPolicy },
  { name: 'address', find: changedAddress },
  {
    name: 'volumes',
    find: ({ running }) =>
      running.needingVolumes.map((one) => `The ${one} needs its volume. Move its files to the owner with 0.6.0.`),
  },
  ...SETTINGS,
  ...HEALTH_CHECKS,
  ...STORED_OBJECTS,
];

function risingLevel({ running }: Inspected): readonly string[] {
  const servers = running.members.filter((member) => member.pool === 'lan' && isServer(member));
  if (servers.some((server) => memberRefusal(server))) return [];
  const level = Math.min(...servers.map(({ tags }) => levelOf(tags)));
  const advice = `To be able to roll back, hold it with max_cluster_level = ${level}.`;
  return level < LEVEL ? [`The cluster level will rise to ${LEVEL}. ${advice}`] : [];
}

function serversWithoutAcls({ running }: Inspected): readonly string[] {
  const servers = running.members.filter((member) => member.pool === 'lan' && isServer(member));
  const open = servers.filter(({ tags }) => tags.acls !== '1');
  const advice = 'Set acl.enabled there, or it will refuse to start';
  return open.length === servers.length
    ? []
    : open.map(({ name }) => `${name} lacks the ACLs of other servers. ${advice}.`);
}

/** No server of 0.6.0 tells the others its policy. */
function ownDefaultPolicy({ local }: Inspected): readonly string[] {
  const { mode, accessControl } = local?.config ?? {};
  const own = mode === 'server' && accessControl?.isEnabled ? ` This one has "${accessControl.defaultPolicy}".` : '';
  return [SAME_DEFAULT_POLICY + own];
}

function changedAddress({ running, local }: Inspected): readonly string[] {
  const config = local?.config;
  const member = running.members.find(({ name, pool }) => pool === 'lan' && name === config?.nodeName);
  if (!config || !member || member.address === config.advertiseHost) return [];
  return [`The agent will advertise ${config.advertiseHost}. Set advertise_addr to keep ${member.address}.`];
}
