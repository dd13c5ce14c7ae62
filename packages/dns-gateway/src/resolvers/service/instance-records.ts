import type { CheckServiceNode, Node } from '@tribune/model';
import type { Source } from '../../catalog/catalog-reader';
import { TYPE } from '../../wire/codes';
import { addressBytes } from '../../wire/ip-address';
import { nameFromText, nameKey, type Name } from '../../wire/name';
import type { RecordGroup, ResourceRecord } from '../../wire/record';
import { addressLabel, addressRecord, nodeHost, serviceHost } from '../addresses';
import { addressesBehind, aliasGroups, type Behind } from '../alias';
import { datacenterOf, nameInDomain, nodeName, soaRecord, type ResolveName, type ResolverContext } from '../context';
import { metaRecords } from '../node/node';
import type { DomainQuestion } from '../question';
import { found, noData, type Resolution } from '../resolution';
import { reachedInstance, type ReachedInstance } from '../wan-addresses';
import { weightOf } from './health';

/** The records of a service's instances, and what they were made of. */
type InstanceRecords =
  | {
      readonly kind: 'known';
      readonly groups: readonly RecordGroup[];
      /** Groups at the start that keep their place: see `Answer`. */
      readonly fixedCount: number;
      readonly sources: readonly Source[];
      /** False when the next query may get other records without a change in the catalog. */
      readonly isFixed: boolean;
    }
  | { readonly kind: 'awaited'; readonly until: Promise<unknown> };

export interface InstanceQuestion {
  readonly question: DomainQuestion;
  /** Name of the port asked for; '' for the default. */
  readonly port: string;
  readonly ttl: number;
  readonly context: ResolverContext;
  readonly resolveName: ResolveName;
  readonly depth: number;
  /** Instances of a lower rank come first, which is also the order in which they are given. @default all have the same */
  readonly rankOf?: (instance: CheckServiceNode) => number;
}

/** Where an instance is reached: an address (of its own, or its node's), a host name, or nowhere. */
type Place =
  | { readonly kind: 'address'; readonly address: Uint8Array; readonly isNodeAddress: boolean }
  | { readonly kind: 'host'; readonly host: Name }
  | { readonly kind: 'none' };

/** Addresses found behind a host name that an SRV record points at; more would only fill the response. */
const TARGET_ADDRESSES_MAX = 5;

/** The answer with these instances. It is cached only if their `sources` are given. */
export function answerOf(
  given: readonly CheckServiceNode[],
  asked: InstanceQuestion,
  sources?: readonly Source[],
  keepsOrder = false,
): Resolution {
  const { question, context } = asked;
  const isSrv = question.type === TYPE.SRV;
  const instances = context.settings.translateWanAddrs ? given.map((one) => reachedInstance(one, context)) : given;
  const records = isSrv ? srvRecords(instances, asked) : addressRecords(instances, asked);
  if (records.kind === 'awaited') return records;
  const { groups, fixedCount } = records;
  const all = sources && records.isFixed ? [...sources, ...records.sources] : undefined;
  if (groups.length === 0) return noData(soaRecord(context, question.domain), 'no record of this type', all);
  // Fixed SRV records would lose their targets' addresses in a trimmed response, so ranks keep their order instead.
  return found(keepsOrder && isSrv ? groups.map((group, rank) => ({ ...group, rank })) : groups, all, {
    fixedCount: keepsOrder && !isSrv ? groups.length : fixedCount,
    answersMax: isSrv || fixedCount > 0 ? 0 : context.settings.aRecordLimit,
  });
}

/** A, AAAA, ANY (and TXT): one record per address, however many instances share it; without any, one of the host names. */
function addressRecords(instances: readonly CheckServiceNode[], asked: InstanceQuestion): InstanceRecords {
  const { question, ttl } = asked;
  const { orderByWeight } = asked.context.settings;
  const groups = new Map<string, RecordGroup>();
  const hosts = new Map<string, Name>();
  let hostsRank: number | undefined;
  for (const instance of instances) {
    const place = placeOf(instance, question);
    const rank = asked.rankOf?.(instance) ?? 0;
    if (place.kind === 'host' && (hostsRank ??= rank) === rank) hosts.set(nameKey(place.host), place.host);
    if (place.kind !== 'address') continue;
    const label = addressLabel(place.address);
    const known = groups.get(label);
    const weight = orderByWeight ? (known?.weight ?? 0) + weightOf(instance) : undefined;
    const answer = known ? undefined : addressRecord(question.name, place.address, ttl, question.type);
    if (answer) groups.set(label, { answer, additional: [], rank, weight });
    else if (known && orderByWeight) groups.set(label, { ...known, weight });
  }
  if (groups.size > 0 || hosts.size === 0)
    return { kind: 'known', groups: [...groups.values()], fixedCount: 0, sources: [], isFixed: true };
  return aliasRecords([...hosts.values()], asked);
}

/** A name can have only one CNAME: of several hosts every query gets another one. */
function aliasRecords(hosts: readonly Name[], asked: InstanceQuestion): InstanceRecords {
  const { question, ttl, context, resolveName, depth } = asked;
  const host = hosts[hosts.length === 1 ? 0 : context.random.integer(hosts.length)]!;
  const behind = addressesBehind(host, question.type, context, resolveName, depth);
  if (behind.kind === 'awaited') return behind;
  const records = behind.records.map((record) => ({ ...record, ttl }));
  const isFixed = behind.isFixed && hosts.length === 1;
  return { kind: 'known', ...aliasGroups(question, host, ttl, records), sources: behind.sources, isFixed };
}

/** SRV: one record per host and port, with the addresses of its target and the node's metadata beside it. */
function srvRecords(instances: readonly CheckServiceNode[], asked: InstanceQuestion): InstanceRecords {
  const { question, ttl, context } = asked;
  const groups = new Map<string, RecordGroup>();
  const sources: Source[] = [];
  const findBehind = memoized(asked);
  let isFixed = true;
  for (const instance of instances) {
    const { node } = instance;
    const port = portOf(instance, asked.port)!;
    const inNodeDomain = nodeName(node, context, question.domain);
    const place = srvTarget(placeOf(instance, question), node, inNodeDomain, asked, findBehind);
    if (place.kind === 'awaited') return place;
    if (place.kind === 'none') continue;
    const id = `${nameKey(place.target)}:${port}`;
    if (groups.has(id)) continue;
    const hasTexts = inNodeDomain && context.settings.enableAdditionalNodeMetaTxt;
    const texts = hasTexts ? metaRecords(inNodeDomain, node, ttl) : [];
    const rank = asked.rankOf?.(instance) ?? 0;
    const data = { type: TYPE.SRV, priority: 1 + rank, weight: weightOf(instance), port, target: place.target };
    groups.set(id, { answer: { owner: question.name, ttl, data }, additional: [...place.addresses, ...texts], rank });
    sources.push(...place.sources);
    isFixed &&= place.isFixed;
  }
  return { kind: 'known', groups: [...groups.values()], fixedCount: 0, sources, isFixed };
}

export const portOf = ({ service }: CheckServiceNode, name: string): number | undefined =>
  name === '' ? service.port : service.ports?.find((port) => port.name.toLowerCase() === name)?.port;

type SrvTarget =
  | { readonly kind: 'awaited'; readonly until: Promise<unknown> }
  | { readonly kind: 'none' }
  | {
      readonly kind: 'known';
      readonly target: Name;
      readonly addresses: readonly ResourceRecord[];
      readonly sources: readonly Source[];
      readonly isFixed: boolean;
    };

/** The node's name; `<hex>.addr` for an address of the service's own (or a node whose name DNS cannot hold); a host name as it is. */
function srvTarget(
  place: Place,
  node: Node,
  inNodeDomain: Name | undefined,
  { question, ttl, context }: InstanceQuestion,
  findBehind: (host: Name) => Behind,
): SrvTarget {
  if (place.kind === 'none') return place;
  if (place.kind === 'host') {
    const behind = findBehind(place.host);
    return behind.kind === 'awaited' ? behind : { ...behind, target: place.host, addresses: behind.records };
  }
  const { address, isNodeAddress } = place;
  const underAddr = (): Name | undefined =>
    nameInDomain([addressLabel(address), 'addr', datacenterOf(node, context)], question.domain);
  const target = (isNodeAddress ? inNodeDomain : undefined) ?? underAddr();
  if (!target) return { kind: 'none' };
  const record = addressRecord(target, address, ttl, TYPE.SRV);
  return { kind: 'known', target, addresses: record ? [record] : [], sources: [], isFixed: true };
}

/** Many instances may be registered at one host name: it is resolved once. */
function memoized({ question, ttl, context, resolveName, depth }: InstanceQuestion): (host: Name) => Behind {
  const known = new Map<string, Behind>();
  return (host) => {
    const key = nameKey(host);
    let behind = known.get(key);
    if (!behind) {
      behind = addressesBehind(host, question.type, context, resolveName, depth);
      if (behind.kind === 'known') {
        const records = behind.records.slice(0, TARGET_ADDRESSES_MAX).map((record) => ({ ...record, ttl }));
        behind = { ...behind, records };
      }
      known.set(key, behind);
    }
    return behind;
  };
}

/** A service that is registered at the very name asked for would be an alias of itself: its node's address counts. */
function placeOf({ node, service, lanAddress = node.address }: ReachedInstance, { name, type }: DomainQuestion): Place {
  const own = serviceHost(service, type);
  const ownAddress = addressBytes(own);
  if (ownAddress) return { kind: 'address', address: ownAddress, isNodeAddress: false };
  const nodeText = nodeHost(node, type);
  const nodeAddress = addressBytes(nodeText);
  const host = nameFromText(own || nodeText);
  const isItself = own !== '' && host !== undefined && nameKey(host) === nameKey(name);
  if (nodeAddress && (own === '' || isItself))
    return { kind: 'address', address: nodeAddress, isNodeAddress: isItself || nodeText === lanAddress };
  return host && host.length > 1 ? { kind: 'host', host } : { kind: 'none' };
}
