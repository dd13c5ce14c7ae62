import { may, toRead, type Authorizer } from '@tribune/acl';
import { ANSWERS } from '@tribune/http-api';
import { overrideFrom, overrideRows, type ReadTables } from '@tribune/state-store';
import { localName, NO_NAME } from '@tribune/tenancy';

/**
 * Instances of a service that somebody has removed, in the form of the others. Their agents still know them, so that users miss them.
 * The catalog knows only their names.
 */
export function removedInstances(tables: ReadTables, authorizer: Authorizer, service: string): readonly object[] {
  return overrideRows(tables).flatMap((row) => {
    const { removed, service: name = NO_NAME, node } = overrideFrom(row);
    const isMissed = removed && name.toLowerCase() === service.toLowerCase() && may(authorizer, toRead.service(name));
    const host = isMissed ? tables.nodes.get(node) : undefined;
    return host ? [removedJson(localName(host.node), host.address, localName(row.name))] : [];
  });
}

const removedJson = (Node: string, Address: string, ServiceID: string): object => ({
  ...{ Node, ServiceID, Address, Port: 0 },
  Included: Object.fromEntries(ANSWERS.map((answer) => [answer, false])),
  Reasons: [
    { Kind: 'removed', Text: 'It was removed, and returns when its agent registers it again', Excludes: ANSWERS },
  ],
});
