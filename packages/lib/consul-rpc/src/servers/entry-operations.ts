import { decodeEntry, kindNamed, parseQualifiedName, type Kind } from '@tribune/config-entry';
import { entryForm, flag, sealed, structure, text, texts, type Form } from '@tribune/consul-data/forms';
import { MsgpackWriter, unpackFirst } from '@tribune/formats/msgpack';
import * as api from '@tribune/http-api';
import { messageOf } from '@tribune/platform';
import { configEntryDeleteResponse, intentionRequest } from '../structures/mesh';
import type { Asked, Read } from './answer';
import { bodyAs, Refusal, unsigned, write, type Json } from './operation';

/** A write of an entry: its kind, and then the request, inside of bytes. */
const entryRequest: Form<unknown> = {
  read: () => undefined,
  write(value, to) {
    const { Kind } = (value as { readonly Entry: { readonly Kind: string } }).Entry;
    const request = structure({ ...texts('Datacenter', 'Op', 'Token'), Entry: entryForm(Kind) });
    sealed(text, request).write([Kind, value], to);
  },
};

function kindOf(name: unknown): Kind {
  try {
    entryForm(String(name));
    return kindNamed(String(name))!;
  } catch (error) {
    throw new Refusal(400, `Request decoding failed: ${messageOf(error)}`);
  }
}

function entryIn({ body }: Asked): Json {
  const given = jsonIn(body);
  const kind = kindOf(given['Kind'] ?? given['kind']);
  const decoded = decodeEntry(kind, given);
  if (typeof decoded === 'string') throw new Refusal(400, `Request decoding failed: ${decoded}`);
  const entry = api.parseJson(api.encodeJson(kind.type.print(decoded, false))) as Json;
  const packed = new MsgpackWriter();
  entryForm(kind.kind).write(entry, packed);
  const sent = { Kind: kind.kind, ...(entryForm(kind.kind).read(unpackFirst(packed.finish(), 1)[0]) as object) };
  const lost = lostMember(entry, sent);
  if (lost !== undefined) throw new Refusal(400, `The datacenter is run by Consul, which has no setting ${lost}`);
  return { ...entry, Kind: kind.kind };
}

function jsonIn(body: string): Json {
  try {
    return (api.parseJsonFloats(body) ?? {}) as Json;
  } catch (error) {
    throw new Refusal(400, `Request decoding failed: ${messageOf(error)}`);
  }
}

const isSet = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.values(value).some(isSet) : Boolean(value) && value !== '0s';

/** The first member that is set in `given`, and for which Consul's structure has no place. */
function lostMember(given: unknown, sent: unknown): string | undefined {
  if (typeof given !== 'object' || given === null) return undefined;
  for (const [name, value] of Object.entries(given).filter(([, member]) => isSet(member))) {
    const there = (sent as Json | null)?.[name];
    if (there === undefined) return name;
    const inner = lostMember(value, there);
    if (inner !== undefined) return `${name}.${inner}`;
  }
  return undefined;
}

const withCas = (asked: Asked, operation: string, entry: Json): object => ({
  Op: asked.query.has('cas') ? `${operation}-cas` : operation,
  Entry: { ...entry, ModifyIndex: unsigned(asked, 'cas') },
});

/** The source and the destination that the parameters name. */
function pairOf({ query }: Asked): Json {
  const sides = ['source', 'destination'].map((side) => {
    const name = query.has(side) ? parseQualifiedName(query.get(side), side === 'source') : `${side} is missing`;
    if (typeof name === 'string') throw new Refusal(400, name);
    return name;
  });
  const [source, destination] = [sides[0]!, sides[1]!];
  const namespaces = { SourceNS: 'default', DestinationNS: 'default' };
  return { ...namespaces, SourceName: source.name, SourcePeer: source.peer, DestinationName: destination.name };
}

const intentionWrite = (Op: string, intention: (asked: Asked) => object, print?: (id: string) => string): Read =>
  write({
    method: 'Intention.Apply',
    forms: [intentionRequest, text],
    parameters: ['source', 'destination'],
    members: (asked) => ({ Op, Intention: intention(asked) }),
    ...(print && { print }),
  });

const givenIntention = (asked: Asked): Json => bodyAs(api.intentionRequest, asked);
const idJson = (ID: string): string => JSON.stringify({ ID });

/** Configuration entries and intentions in a datacenter of Consul. A secondary datacenter writes them in its primary. */
export const entryOperations: Readonly<Record<string, Read>> = {
  'PUT /v1/config': write({
    method: 'ConfigEntry.Apply',
    forms: [entryRequest, flag],
    parameters: ['cas'],
    members: (asked) => withCas(asked, 'upsert', entryIn(asked)),
    print: String,
  }),
  'DELETE /v1/config/{entry}': write({
    method: 'ConfigEntry.Delete',
    forms: [entryRequest, configEntryDeleteResponse],
    parameters: ['cas'],
    members(asked) {
      const [kind, Name] = asked.name.split(/\/(.*)/s);
      if (!Name) throw new Refusal(404, 'Must provide both a kind and name to delete');
      return withCas(asked, 'delete', { Kind: kindOf(kind).kind, Name });
    },
    print: ({ Deleted }, { query }) => (query.has('cas') ? String(Deleted) : '{}'),
  }),
  'PUT /v1/connect/intentions/exact': intentionWrite('upsert', (asked) => ({
    ...givenIntention(asked),
    ...pairOf(asked),
    ID: '',
  })),
  'DELETE /v1/connect/intentions/exact': intentionWrite('delete', pairOf),
  'POST /v1/connect/intentions': intentionWrite('create', givenIntention, idJson),
  'PUT /v1/connect/intentions/{id}': intentionWrite(
    'update',
    (asked) => ({ ...givenIntention(asked), ID: asked.name }),
    idJson,
  ),
  'DELETE /v1/connect/intentions/{id}': intentionWrite('delete', ({ name }) => ({ ID: name })),
};
