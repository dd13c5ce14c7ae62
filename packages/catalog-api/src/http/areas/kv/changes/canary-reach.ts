import { may, tokenWithAccessor, toRead, type Authorizer } from '@tribune/acl';
import { quoteGo } from '@tribune/http-api';
import { isFirst, type ReadTables } from '@tribune/state-store';
import { tenantOf, type StoredName } from '@tribune/tenancy';

const BY_TOKEN = 'token=';

/** The nodes whose local clients get a canary value, as far as the token may read them. */
export function canaryNodes(first: readonly string[], tables: ReadTables, authorizer: Authorizer): readonly string[] {
  const choices = first.filter((choice) => !choice.startsWith(BY_TOKEN));
  return Array.from(tables.nodes.rows(), ({ node }) => node).filter(
    (node) =>
      isFirst(choices, { node, address: '', accessor: '' }, tables, tenantOf(node).partition) &&
      may(authorizer, toRead.node(node)),
  );
}

/** Says which selectors match nothing, and whether the guard watches nothing. It reveals no row that the token may not read. */
export function canaryWarnings(
  { first, service }: { readonly first: readonly string[]; readonly service: StoredName },
  tables: ReadTables,
  authorizer: Authorizer,
): readonly string[] {
  const warnings = first.map((choice) => selectorWarning(choice, tables, authorizer));
  if (service !== '') warnings.push(guardWarning(service, tables, authorizer));
  return warnings.filter((warning) => warning !== undefined);
}

function selectorWarning(choice: string, tables: ReadTables, authorizer: Authorizer): string | undefined {
  const selector = `The selector ${quoteGo(choice)}`;
  if (choice.startsWith(BY_TOKEN))
    return tokenWithAccessor(tables, choice.slice(BY_TOKEN.length)) ? undefined : `${selector} matches no token`;
  if (canaryNodes([choice], tables, authorizer).length > 0) return undefined;
  const readable = authorizer.allowsAll('node', 'read') ? '' : ' that your token may read';
  const remote = choice.includes('=') ? '' : '; clients of a remote agent can still match by their address';
  return `${selector} matches no node${readable}${remote}`;
}

function guardWarning(service: StoredName, tables: ReadTables, authorizer: Authorizer): string | undefined {
  if (!may(authorizer, toRead.service(service)))
    return `Your token may not read the service ${quoteGo(service)}, so its name was not checked`;
  if (tables.services.named(service).length > 0) return undefined;
  return `The service ${quoteGo(service)} has no instance, so it triggers no rollback`;
}
