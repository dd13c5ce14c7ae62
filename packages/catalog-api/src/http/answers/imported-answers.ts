import { forbidden, UNLIMITED, type Grant } from '@tribune/acl';
import { importedNames, importedTables, mayReadImported, ofPeer, requireImports } from '@tribune/federation';
import { encodeJson, parseJson, writeIndented } from '@tribune/http-api';
import { PEER_EXPORTS } from '@tribune/model';
import { chain } from '@tribune/pipeline';
import { latestEntryIndex, type ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { Call } from '../call';
import type { Content, Evaluated } from './content';
import type { ReadSpec } from './http-query';
import type { Evaluate } from './read-access';

/** Returns the same read about the services of a peer (`?peer=`). It finds nothing for an unknown peer. */
export const specOfPeer = (call: Call, spec: ReadSpec): ReadSpec => ({
  ...spec,
  crossesTenants: true,
  access: { isFiltered: false, guard: (grant, tables) => checkImported(tables, call, grant) },
  evaluate: queryOfPeer(call, spec.evaluate),
});

const queryOfPeer =
  (call: Call, evaluate: Evaluate): Evaluate =>
  (tables, grant): Evaluated => {
    const peer = peerOf(call);
    if (!importedNames(tables, peer)) {
      requireImports(tables, peer);
      const index = latestEntryIndex(tables, [PEER_EXPORTS]);
      return { index, watch: [`entries/${PEER_EXPORTS}`], content: { kind: 'json', value: [] } };
    }
    const {
      tables: imported,
      index,
      watch,
    } = importedTables(tables, peer, call.tail === '' ? call.tenant : call.qualify(call.tail));
    // The guard has decided for all rows, and tokens with different rules share the response.
    const found = evaluate(imported, { ...grant, authorizer: UNLIMITED });
    return { ...found, index, watch, content: namedByPeer(found.content, call.query.get('peer')) };
  };

/** Throws if the token may not read what peers export. */
function checkImported(tables: ReadTables, call: Call, { authorizer }: Grant): void {
  if (importedNames(tables, peerOf(call)) && !mayReadImported(authorizer, call.tenant)) throw forbidden();
}

const peerOf = (call: Call): StoredName => call.qualifyNode(call.query.get('peer'));

/** Rows name the peer that they are from. */
export function namedByPeer(content: Content, peer: string): Content {
  switch (content.kind) {
    case 'json':
      return Array.isArray(content.value)
        ? { kind: 'json', value: content.value.map((row: object) => ofPeer(row, peer)) }
        : content;
    case 'list': {
      const encode = content.encode as (row: unknown, isIndented: boolean) => string;
      const encodeNamed = (row: unknown, isIndented: boolean): string => {
        const value = ofPeer(parseJson(encode(row, false)) as object, peer);
        return isIndented ? writeIndented(value, '\n    ') : encodeJson(value);
      };
      return { ...content, encode: encodeNamed };
    }
    case 'deferred':
      return { kind: 'deferred', make: (run) => chain(content.make(run), (made) => namedByPeer(made, peer)) };
    default:
      return content;
  }
}
