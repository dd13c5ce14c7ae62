import { conflict } from '../api/problem';
import { call, type BodyTo } from '../api/request';
import { several } from '../api/several';

/** Null: as the agent says. */
export type Override = BodyTo<'PUT /v1/catalog/instance/{node}/{service}'>;

/** A node, or an instance on it. */
export interface Subject {
  readonly node: string;
  /** Id of the instance. */
  readonly service?: string;
}

export const changedMeanwhile = (name: string): Error =>
  conflict(`Somebody else has changed or removed ${name} meanwhile.`);

/** Returns a function that acts on all items. When it is called again after a failure, it skips those that are done. */
export function eachOnce<Item, Given = void>(
  items: readonly Item[],
  act: (item: Item, given: Given) => Promise<unknown>,
): (given: Given) => Promise<unknown> {
  const left = new Set(items);
  return (given) => several([...left], (item) => act(item, given).then(() => left.delete(item)));
}

/** Reads what is set for the subjects now. The function that it returns changes only those for which that still holds. */
export async function overrideWriter(subjects: readonly Subject[]): Promise<(body: Override) => Promise<unknown>> {
  const nodes = [...new Set(subjects.map(({ node }) => node))];
  const lists = await several(nodes, (node) => call('GET /v1/catalog/overrides/{node}', { node }));
  const seen = new Map(nodes.map((node, at) => [node, lists[at]!]));
  return eachOnce(subjects, ({ node, service }, body: Override) => {
    const before = seen.get(node)!.find(({ ServiceID }) => ServiceID === (service ?? ''));
    const cas = before ? before.ModifyIndex : 0;
    return service === undefined
      ? call('PUT /v1/catalog/node/{node}', { node, cas }, body)
      : call('PUT /v1/catalog/instance/{node}/{service}', { node, service, cas }, body);
  });
}
