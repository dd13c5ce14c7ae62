import { nodes } from '../../../live/tables';
import { counted, namesText } from '../../../parts/number';
import { askOverride, whenRead, type AskForAll, type OverrideRequest } from '../../../parts/overrides';
import { settings } from '../../../settings';
import { consequencesOf, locksOf, readNodes } from './consequences';
import { remover, runningServers } from './removal';

export const askDrain: AskForAll = (names, onDone) =>
  askOverride('drain', {
    ...about(names),
    text: 'Its instances get no new requests. Services stay registered, with their open connections and locks.',
    facts: readNodes(names).then(consequencesOf),
    onDone,
  });

export const askMaintenance: AskForAll = (names, onDone) =>
  askOverride('maintenance', {
    ...about(names),
    text: 'Its instances are left out of every response until the maintenance ends.',
    facts: readNodes(names).then(consequencesOf),
    onDone,
  });

export const askReturnToService: AskForAll = (names, onDone) => {
  const down = names.filter((name) => nodes.get(name)?.peek().Health === 'critical');
  const request = { ...about(names), onDone };
  if (down.length === 0) return askOverride('use', request);
  const isDown = `${namesText(down)} ${down.length === 1 ? 'is' : 'are'} down`;
  askOverride('use', {
    ...request,
    text: `${isDown}. This ends maintenance and drain, but a node gets no traffic until its checks pass.`,
    told: `Maintenance and drain have ended, but ${isDown}`,
  });
};

export const askRemoval: AskForAll = (names, onDone) =>
  whenRead(readRemoval(names), ({ found, locks, servers }) => {
    const request = about(names);
    const returning = `A running server registers itself again within a minute: ${namesText(servers)}`;
    askOverride('removal', {
      ...{ ...request, act: remover(found), onDone },
      text: `${names.length === 1 ? 'Its' : 'Their'} services and checks are removed from the catalog. ${
        servers.length > 0
          ? `${returning}. To take a server out of the cluster, use the Raft page.`
          : 'A node comes back when its agent starts or joins again.'
      }`,
      facts: [
        ...consequencesOf(found),
        [settings.tenants ? 'Released locks of this namespace' : 'Locks that are released', locks ?? 'unknown'],
      ],
      told: servers.length > 0 ? `${request.what}: removed. ${returning}` : undefined,
    });
  });

async function readRemoval(names: readonly string[]) {
  const [found, locks] = await Promise.all([readNodes(names), locksOf(names)]);
  return { found, locks, servers: await runningServers(found) };
}

const about = (names: readonly string[]): OverrideRequest => ({
  what: names.length === 1 ? names[0]! : counted(names.length, 'node'),
  subjects: names.map((node) => ({ node })),
});
