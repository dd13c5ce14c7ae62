import { addressBytes } from '../../wire/ip-address';
import { TYPE } from '../../wire/codes';
import { nameFromText, type Name } from '../../wire/name';
import type { RecordGroup, ResourceRecord } from '../../wire/record';
import { addressRecord, nodeHost } from '../addresses';
import { addressesBehind, aliasGroups } from '../alias';
import { soaRecord, type ResolveName, type ResolverContext } from '../context';
import type { DomainQuestion } from '../question';
import { onlyNamesBelow } from '../places';
import { found, nameError, noData, type Resolution } from '../resolution';
import { reachedNode } from '../wan-addresses';
import type { Node } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';

const HAS_NODE_RECORDS: ReadonlySet<number> = new Set([TYPE.A, TYPE.AAAA, TYPE.TXT, TYPE.ANY]);

/** `<node>.node`: its address, or the alias when that is a host name; TXT of its metadata. */
export function resolveNode(
  question: DomainQuestion,
  nodeName: StoredName,
  context: ResolverContext,
  resolveName: ResolveName,
  depth: number,
): Resolution {
  const lookup = context.catalog.node(nodeName);
  if (lookup.kind === 'awaited') return lookup;
  if (lookup.kind === 'unreachable') return { kind: 'failed', reason: 'no catalog' };
  const { value: known, sources } = lookup;
  const soa = soaRecord(context, question.domain);
  if (!known) {
    const above = context.catalog.isAboveNode(nodeName);
    if (above.kind === 'awaited') return above;
    return above.kind === 'known' && above.value ? onlyNamesBelow(question, context) : nameError(soa, 'no such node');
  }
  const node = reachedNode(known, context);
  if (!HAS_NODE_RECORDS.has(question.type)) return noData(soa, 'no record of this type', sources);

  const { nodeTtl, enableAdditionalNodeMetaTxt } = context.settings;
  const asksForText = question.type === TYPE.TXT || question.type === TYPE.ANY;
  const texts = asksForText || enableAdditionalNodeMetaTxt ? metaRecords(question.name, node, nodeTtl) : [];
  const textGroups = asksForText ? texts.map((answer): RecordGroup => ({ answer, additional: [] })) : [];
  const additional: readonly ResourceRecord[] = asksForText ? [] : texts;
  if (question.type === TYPE.TXT)
    return textGroups.length > 0 ? found(textGroups, sources) : noData(soa, 'no metadata', sources);

  const host = nodeHost(node, question.type);
  const address = addressBytes(host);
  if (address) {
    const answer = addressRecord(question.name, address, nodeTtl, question.type);
    if (!answer && textGroups.length === 0) return noData(soa, 'no address of this family', sources, additional);
    const groups = answer ? [{ answer, additional }, ...textGroups] : textGroups;
    return found(groups, sources, { fixedCount: answer ? 1 : 0 });
  }
  const target = nameFromText(host);
  if (!target || target.length === 1) return noData(soa, 'the node address is no DNS name', sources);
  const behind = addressesBehind(target, question.type, context, resolveName, depth);
  if (behind.kind === 'awaited') return behind;
  const { groups, fixedCount } = aliasGroups(question, target, nodeTtl, behind.records);
  return found([...groups, ...textGroups], behind.isFixed ? [...sources, ...behind.sources] : undefined, {
    fixedCount,
  });
}

/** A node's metadata as TXT records (RFC 1464), or only the value when the key begins with `rfc1035-`. */
export function metaRecords(owner: Name, node: Node, ttl: number): ResourceRecord[] {
  return Object.entries(node.meta ?? {}).map(([key, value]) => {
    const text = key.startsWith(PLAIN_PREFIX) ? value : `${quoteKey(key)}=${value.replaceAll('`', '``')}`;
    return { owner, ttl, data: { type: TYPE.TXT, text } };
  });
}

const PLAIN_PREFIX = 'rfc1035-';

/** In a key, `=` and the grave accent are quoted by a grave accent, and so is white space at either end. */
function quoteKey(key: string): string {
  return key.replace(/[`=]|^[ \t]+|[ \t]+$/g, (match) => [...match].map((character) => `\`${character}`).join(''));
}
