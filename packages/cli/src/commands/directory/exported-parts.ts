/** Reads each part of an export with the routes that Consul has, too. */
import { HttpFailure } from '@tribune/agent-client/failure';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { isDefault, type Tenancy } from '@tribune/agent-client/tenancy';
import type { JsonObject } from '../../json/exact-json';
import { queryKv } from '../kv/get';
import { directories } from './directories';
import type { ExportedFiles } from './exported-files';

interface Scope {
  readonly prefix: string;
  readonly tenancy: Tenancy;
}

type Export = (client: HttpClient, files: ExportedFiles, scope: Scope) => Promise<void>;

const INTENTIONS = 'service-intentions';

export const EXPORTS: Readonly<Record<string, Export>> = {
  async kv(client, files, { prefix }) {
    const { RECORD_PREFIX } = directories();
    for (const { Key, Value, Flags, Session } of (await queryKv(client, {
      key: prefix,
      recurse: true,
      stored: true,
    })) ?? []) {
      if (Session) files.leftOut.push(`key ${Key}, because a session holds it`);
      else if (!Key.startsWith(RECORD_PREFIX)) files.addKey(Key, Buffer.from(Value ?? '', 'base64'), BigInt(Flags));
    }
  },

  async config(client, files, { tenancy }) {
    const { KIND_NAMES, kindNamed } = require('@tribune/config-entry') as typeof import('@tribune/config-entry');
    // Kinds with a scope belong to the whole partition.
    const isOwn = (kind: string): boolean => !kindNamed(kind)!.scope || isDefault(tenancy.Namespace);
    for (const kind of KIND_NAMES.filter((one) => one !== INTENTIONS && isOwn(one) && !kindNamed(one)!.refusal))
      for (const entry of await entriesOf(client, kind)) files.add(`config/${kind}`, kind, entry);
  },

  async intentions(client, files, { tenancy }) {
    for (const entry of await entriesOf(client, INTENTIONS)) files.add('intentions', INTENTIONS, entry);
    if (!isDefault(tenancy.Namespace)) return;
    // The intentions for all namespaces are in none of them. Without tenancy, the request is refused.
    const forAll = await client.ask(
      'GET /v1/config/{kind}/{name}',
      { kind: INTENTIONS, name: '*', ns: '*' },
      { accepts: [400, 403, 404] },
    );
    if (forAll) files.add('intentions', INTENTIONS, forAll as JsonObject);
  },

  async policies(client, files) {
    for (const { ID: id } of (await client.ask('GET /v1/acl/policies', {}, WITHOUT_ACLS)) ?? [])
      files.addPolicy(await client.ask('GET /v1/acl/policy/{id}', { id }));
  },

  async roles(client, files) {
    for (const role of (await client.ask('GET /v1/acl/roles', {}, WITHOUT_ACLS)) ?? [])
      files.add('roles', 'acl-role', role);
  },

  /** Queries belong to no tenant. */
  async queries(client, files, { tenancy }) {
    if (!isDefault(tenancy.Namespace) || !isDefault(tenancy.Partition)) return;
    for (const query of await client.ask('GET /v1/query')) files.add('queries', 'prepared-query', query);
  },
};

const WITHOUT_ACLS = { accepts: [401] } as const;

/** Consul lacks some kinds. */
async function entriesOf(client: HttpClient, kind: string): Promise<readonly object[]> {
  try {
    return (await client.ask('GET /v1/config/{kind}', { kind })) as readonly object[];
  } catch (error) {
    if (error instanceof HttpFailure && error.message.includes('invalid config entry kind')) return [];
    throw error;
  }
}
