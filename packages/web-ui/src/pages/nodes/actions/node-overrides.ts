import { problemOf } from '../../../api/problem';
import { call } from '../../../api/request';
import { several } from '../../../api/several';
import { nodes } from '../../../live/tables';
import { counted } from '../../../parts/number';
import { askOverride, type AskForAll, type Override } from '../../../parts/overrides';
import { consequencesOf, locksOf } from './consequences';

export const askDrain: AskForAll = (names, onDone) =>
  askOverride('drain', {
    ...forEach(names, override),
    text: 'Its instances get no new requests. Services stay registered, with their open connections and locks.',
    facts: consequencesOf(names),
    onDone,
  });

export const askMaintenance: AskForAll = (names, onDone) =>
  askOverride('maintenance', {
    ...forEach(names, override),
    text: 'Its instances are left out of every response until the maintenance ends.',
    facts: consequencesOf(names),
    onDone,
  });

export const askReturnToService: AskForAll = (names, onDone) =>
  askOverride('use', { ...forEach(names, override), onDone });

export const askRemoval: AskForAll = (names, onDone) =>
  askOverride('removal', {
    ...forEach(names, remove),
    text: `${names.length === 1 ? 'Its' : 'Their'} services and checks are removed from the catalog. A node comes back when its agent starts or joins again.`,
    facts: Promise.all([consequencesOf(names), locksOf(names)]).then(([facts, locks]) =>
      locks === undefined ? facts : [...facts, ['Locks that are released', String(locks)]],
    ),
    onDone,
  });

const forEach = (names: readonly string[], act: (name: string, body: Override) => Promise<unknown>) => ({
  what: names.length === 1 ? names[0]! : counted(names.length, 'node'),
  subjects: names.map((node) => ({ node })),
  act: (body: Override) => several(names, (name) => act(name, body)),
});

const override = (name: string, body: Override): Promise<unknown> =>
  call('PUT /v1/catalog/node/{node}', { node: name }, body);

/** From the catalog and, if its agent has failed, from the members. Without `operator:write` it stays there for three days. */
async function remove(name: string): Promise<void> {
  const isFailedAgent = nodes.get(name)?.peek().Reason?.CheckID === 'serfHealth';
  await call('PUT /v1/catalog/deregister', { lasting: true }, { Node: name });
  if (!isFailedAgent) return;
  await call('PUT /v1/agent/force-leave/{node}', { node: name, prune: true }).catch((error: unknown) => {
    if (problemOf(error).kind !== 'denied') throw error;
  });
}
