/** These functions read and update the nodes, instances and checks in the body of a stored response. */
import { isDeepStrictEqual } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { encodeJson, isObject, type JsonLayout } from '@tribune/http-api';
import { placeOf, type ChangesOf, type RowChange, type ShownRow } from '@tribune/replica';
import { inPartition, localName, qualify, tenant, type StoredName } from '@tribune/tenancy';
import { detailsIn, printedDetails } from './stored-details';

/** A larger response is not compared with other answers. */
const COMPARED_BYTES_MAX = 4 << 20;

type Fields = Readonly<Record<string, unknown>>;

interface Executed {
  readonly Nodes: readonly {
    readonly Node: Fields;
    readonly Service: Fields;
    readonly Checks: readonly Fields[] | null;
  }[];
}

const parsed = (body: Buffer, isGzipped: boolean): unknown =>
  JSON.parse((isGzipped ? gunzipSync(body, { maxOutputLength: COMPARED_BYTES_MAX }) : body).toString());

/** Brings the result of a prepared query up to date. */
export function revisedResult(
  body: Buffer,
  isGzipped: boolean,
  layout: JsonLayout,
  changesOf: (items: Parameters<ChangesOf>[0]) => ReturnType<ChangesOf>,
): Buffer | undefined {
  const result = parsed(body, isGzipped) as Executed;
  const Nodes = changesOf(result.Nodes.map((one) => rowsIn(one)))?.flatMap((changes, at) => {
    if (!changes) return [];
    const [{ Node, Service, Checks }, [node, service, ...checks]] = [result.Nodes[at]!, changes];
    const tags = service?.tags ? { ServiceTags: service.tags } : {};
    return {
      Node: changed(Node, node),
      Service: changed(Service, service),
      Checks:
        Checks &&
        Checks.flatMap((check, place) =>
          checks[place]?.status === '' ? [] : { ...changed(check, checks[place]), ...(check['ServiceID'] ? tags : {}) },
        ),
    };
  });
  return Nodes && Buffer.from(encodeJson({ ...result, Nodes }, layout));
}

/** The output of a check that has changed is not known. */
function changed(record: Fields, change: RowChange = {}): Fields {
  const { address, port, tags, status, meta, taggedAddresses, weights } = change;
  if (status !== undefined) return { ...record, Status: status, Output: '' };
  if (address === undefined) return record;
  const details = weights
    ? printedDetails(change)
    : meta !== undefined && { Meta: meta, TaggedAddresses: taggedAddresses };
  return { ...record, Address: address, ...(tags && { Port: port, Tags: tags }), ...details };
}

/** Returns whether a list of the services has the name and the tags of an instance. */
export function coveredByNames(body: Buffer, isGzipped: boolean): (instance: ShownRow) => boolean {
  const listed = new Map(Object.entries(parsed(body, isGzipped) as Readonly<Record<string, readonly string[] | null>>));
  return ({ service = '', tags }) =>
    listed.has(localName(service)) && new Set(tags).isSubsetOf(new Set(listed.get(localName(service))));
}

export function rowsOfBody(body: Buffer, isGzipped: boolean): readonly ShownRow[] {
  try {
    return rowsIn(parsed(body, isGzipped));
  } catch {
    return [];
  }
}

/** Finds the nodes, instances and checks in a response of the catalog, of health or of a prepared query. */
function rowsIn(value: unknown, outer?: StoredName): readonly ShownRow[] {
  if (Array.isArray(value)) return value.flatMap((one) => rowsIn(one, outer));
  if (!isObject(value)) return [];
  const { Node, Nodes, Service, Checks, Services } = value;
  if (Nodes !== undefined)
    return [{ service: rowsOfRecord(value)[0]!.service, place: placeIn(value) }, ...rowsIn(Nodes)];
  if (!isObject(Node)) return rowsOfRecord(value, outer);
  const [own] = rowsOfRecord(Node);
  return [own ?? {}, ...rowsIn([Service, Checks, isObject(Services) ? Object.values(Services) : Services], own?.node)];
}

const placeIn = ({ Failovers, Datacenter, PeerName }: Fields): string | undefined =>
  PeerName ? placeOf('', PeerName as string) : Failovers ? placeOf(Datacenter as string) : undefined;

/** A server translates the addresses in the result of a failover. */
function hasWanAddress({ Address, Port, TaggedAddresses }: Fields): boolean {
  const isShown = (one: unknown): boolean => isDeepStrictEqual(one, isObject(one) ? { Address, Port } : Address);
  const names = Object.entries(isObject(TaggedAddresses) ? TaggedAddresses : {}).flatMap(([name, one]) =>
    isShown(one) ? name : [],
  );
  return names.length > 0 && !names.includes('lan') && !names.includes('lan_ipv4');
}

/** An instance in the catalog's format includes its node. */
function rowsOfRecord(record: Readonly<Record<string, unknown>>, outer?: StoredName): readonly ShownRow[] {
  const text = (name: string): string | undefined => (typeof record[name] === 'string' ? record[name] : undefined);
  const own = tenant(text('Partition'), text('Namespace'));
  const named = (name: string): StoredName | undefined => (text(name) ? qualify(own, text(name)!) : undefined);
  const node = text('Node') ? inPartition(own.partition, text('Node')!) : outer;
  const [createIndex, modifyIndex] = [record['CreateIndex'], record['ModifyIndex']].map((index) => Number(index ?? 0));
  const [checkId, serviceId, serviceName] = [named('CheckID'), named('ServiceID'), named('ServiceName')];
  const mayBeTranslated = hasWanAddress(record);
  const instance = (prefix: string): ShownRow => ({
    ...{ node, createIndex, modifyIndex, id: named(`${prefix}ID`), address: text(`${prefix}Address`) },
    ...{ port: Number(record[`${prefix}Port`] ?? 0), tags: record[`${prefix}Tags`] as ShownRow['tags'] },
    ...{ proxy: record[`${prefix}Proxy`] as ShownRow['proxy'], ...detailsIn(record, prefix) },
  });
  if (checkId) return [{ node, checkId, serviceId, serviceName, status: text('Status'), createIndex, modifyIndex }];
  if (text('Service')) return [{ ...instance(''), service: named('Service'), mayBeTranslated }];
  const ofNode = {
    ...{ node, address: text('Address'), taggedAddresses: record['TaggedAddresses'] as ShownRow['taggedAddresses'] },
    meta: record[serviceName ? 'NodeMeta' : 'Meta'] as ShownRow['meta'],
  };
  return serviceName
    ? [ofNode, { ...instance('Service'), service: serviceName }]
    : [{ ...ofNode, createIndex, modifyIndex, mayBeTranslated }];
}
