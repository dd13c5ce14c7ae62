import { list, nullable, quoteGo, record, text, time, type ValueOf } from '@tribune/http-api';
import { nameText } from '../kind';

/** Names another entry, or a part of it. */
export const reference = record('ResourceReference', { Kind: text, Name: nameText, SectionName: text });
export type Reference = ValueOf<typeof reference>;

/** What the controller of gateways found out about an entry. */
export const status = record('Status', {
  Conditions: list(
    record('Condition', {
      Type: text,
      Status: text,
      Reason: text,
      Message: text,
      Resource: nullable(reference),
      LastTransitionTime: nullable(time),
    }),
  ),
});

/** A client cannot change the status of an entry. */
export const withStatusOf = <E extends { readonly Status: ValueOf<typeof status> }>(
  entry: E,
  previous: E | undefined,
): E => ({ ...entry, Status: previous?.Status ?? status.zero });

export const parentsOrDefault = (parents: readonly Reference[] | null): readonly Reference[] | null =>
  parents && parents.map((parent) => ({ ...parent, Kind: parent.Kind || 'api-gateway' }));

/** Parents are the gateways that a route belongs to. */
export function parentsProblem(parents: readonly Reference[] | null): string | undefined {
  const found = new Set<string>();
  for (const parent of parents ?? []) {
    if (parent.Kind !== 'api-gateway') return `unsupported parent kind: ${quoteGo(parent.Kind)}, must be 'api-gateway'`;
    const key = JSON.stringify([parent.Name, parent.SectionName]);
    if (found.has(key)) return 'route parents must be unique';
    found.add(key);
  }
  return undefined;
}
