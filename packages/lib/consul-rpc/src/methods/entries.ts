import {
  entryForm,
  bytes,
  flag,
  integer,
  list,
  sealed,
  structure,
  text,
  type Form,
  freeEntry,
} from '@tribune/consul-data/forms';
import { unpackFirst, type PackedMap, type PackedValue } from '@tribune/formats/msgpack';
import type { Question } from '../http/server-api';
import { configEntryDeleteResponse, configEntryListAllRequest, configEntryQuery } from '../structures/mesh';
import { META } from '../structures/read-options';
import { read, write, type Methods } from './method';

interface Entry {
  readonly Kind: string;
  readonly Name: string;
  readonly ModifyIndex: number;
}

/** What servers know that do not name the kinds they ask for. */
const FIRST_KINDS = [
  ...['service-defaults', 'proxy-defaults', 'service-router', 'service-splitter', 'service-resolver'],
  ...['ingress-gateway', 'terminating-gateway'],
];

const meta = structure(META);

/** Their values are made one after the other: how many there are, and of which form, depends on the entries. */
const response: Form<unknown> = {
  read: () => undefined,
  write(value, to) {
    const { Entry: entry, ...rest } = value as { readonly Entry: Entry | null };
    if (entry) sealed(text, entryForm(entry.Kind), meta).write([entry.Kind, entry, rest], to);
    else sealed(text, meta).write(['', rest], to);
  },
};

const entriesOfKind: Form<unknown> = {
  read: () => undefined,
  write(value, to) {
    const { Kind, Entries } = value as { readonly Kind: string; readonly Entries: readonly Entry[] };
    const body = structure({ Kind: text, Entries: list(Kind === '' ? text : entryForm(Kind)), ...META });
    sealed(integer, text, body).write([Entries.length, Kind, value], to);
  },
};

const allEntries: Form<unknown> = {
  read: () => undefined,
  write(value, to) {
    const { Entries: entries, ...rest } = value as { readonly Entries: readonly Entry[] };
    const parts = entries.flatMap(({ Kind }) => [text, entryForm(Kind)]);
    const values = entries.flatMap((entry) => [entry.Kind, entry]);
    sealed(integer, ...parts, meta).write([entries.length, ...values, rest], to);
  },
};

const writeMembers = { Datacenter: text, Op: text, Token: text };

/** A write: the kind first, then the request with the entry. */
const entryRequest = {
  read(value: PackedValue | undefined) {
    const [kind, request] = unpackFirst(bytes.read(value) ?? Buffer.alloc(0), 2);
    const members = request as PackedMap;
    const form = structure({ ...writeMembers, Entry: entryForm(text.read(kind)) });
    const read = form.read(members) as { Datacenter: string; Op: string; Token: string; Entry: Entry };
    // Those to be deleted have no more than a name.
    return { ...read, Entry: { ...read.Entry, Kind: text.read(kind) } };
  },
  write: () => undefined,
};

const isCas = (operation: string): boolean => operation.endsWith('-cas');

const entryWrite = ({ Op, Entry: entry }: ReturnType<typeof entryRequest.read>): Question => ({
  ...{ method: 'PUT', path: ['config'], body: entry },
  query: { cas: isCas(Op) && String(entry.ModifyIndex) },
});

const entryDeletion = ({ Op, Entry: entry }: ReturnType<typeof entryRequest.read>): Question => ({
  // Consul's structure of the mesh entry has no name.
  ...{ method: 'DELETE', path: ['config', entry.Kind, entry.Kind === 'mesh' ? 'mesh' : entry.Name] },
  query: { cas: isCas(Op) && String(entry.ModifyIndex) },
});

export const entryMethods: Methods = {
  'ConfigEntry.Get': read(
    configEntryQuery,
    response,
    ({ Kind, Name }) => ({ path: ['config', Kind, Name] }),
    (entry: Entry | null, { Kind, Name }, guard) => ({
      Entry: entry && (guard.entries([entry])[0] ?? guard.checked(entry, `The configuration entry ${Kind}/${Name}`)),
    }),
  ),
  'ConfigEntry.List': read(
    configEntryQuery,
    entriesOfKind,
    ({ Kind }) => ({ path: ['config', Kind] }),
    (entries: readonly Entry[] | null, { Kind }, guard) => ({ Kind, Entries: guard.entries(entries) }),
  ),
  'ConfigEntry.ListAll': read(
    configEntryListAllRequest,
    allEntries,
    // The path of one kind; without a name, it is about all.
    () => ({ path: ['config', ''] }),
    (entries: readonly Entry[] | null, { Kinds }, guard) => {
      const kinds = Kinds?.length ? Kinds : FIRST_KINDS;
      return {
        Entries: guard
          .entries(entries)
          .filter(({ Kind }) => kinds.includes(Kind))
          .map(freeEntry),
      };
    },
  ),
  'ConfigEntry.Apply': write(entryRequest, flag, entryWrite),
  'ConfigEntry.Delete': write(entryRequest, configEntryDeleteResponse, entryDeletion, (isDeleted) => ({
    Deleted: isDeleted === true,
  })),
};
