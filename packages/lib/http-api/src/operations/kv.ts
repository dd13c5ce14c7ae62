import { schema } from '../description/json-schema';
import { binary, json, jsonByParameter, operations } from '../description/operation';
import { flag, ofServers, parameter, READ } from '../description/parameters';
import { keyRecord } from '../records/key';
import { restoredSchema, watchersSchema } from './key-records';
import { historySchema, PAST } from './past';

const kvEntrySchema = keyRecord.printedSchema();

const COMMON = { limitedAs: 'KV' } as const;

/** Slashes in keys need no escape, though OpenAPI clients send one. */
export const kv = operations(COMMON, {
  'GET /v1/kv/{key}': {
    atAgent: 'replica',
    hasWatchers: true,
    refusesWithoutIndex: true,
    hasAnyNamespace: true,
    summary: 'The entry of a key, or what is below it',
    needs: ['key:read'],
    query: [
      ...READ,
      parameter('raw', 'Returns the value alone', flag),
      parameter('recurse', 'Returns all entries whose keys begin with this key', flag),
      parameter('stored', 'Returns the stored values, also to a client that has a canary value', flag),
      'missing-permission',
      ofServers(
        parameter(
          'stream',
          'With `recurse`: sends one entry per line, however many there are. It does not block',
          flag,
        ),
      ),
      parameter('keys', 'Returns all keys that begin with this key', flag),
      parameter('separator', 'With `keys`: ends each key at the first separator after the given key'),
      ofServers(
        parameter(
          'watchers',
          'Returns who waits for changes of the key, at all agents; `local`: at the responding server',
        ),
      ),
      ...PAST,
    ],
    answer: {
      ...jsonByParameter(schema.list(kvEntrySchema), {
        keys: schema.list(schema.string),
        history: historySchema('Key', schema.membersOf(kvEntrySchema)),
        watchers: watchersSchema,
      }),
      ...binary('application/octet-stream'),
    },
    others: { 404: { description: 'No such key' }, 410: { description: 'The history no longer has that revision' } },
  },
  'PUT /v1/kv/{key}': {
    atAgent: 'proposal',
    summary: 'Writes a value; false if a condition does not hold',
    needs: ['key:write'],
    query: [
      'dc',
      'cas',
      parameter('flags', 'A number that is stored with the value', schema.uint64),
      parameter('acquire', 'Id of the session that locks the key'),
      parameter('release', 'Id of the session that unlocks the key'),
      ofServers(
        parameter(
          'restore',
          'In place of a body: the value and flags that the key had after this revision, at this time (RFC 3339), or so long ago',
        ),
      ),
      ofServers(
        parameter('undo', 'Takes back what this revision changed, and nothing that came later; `last`: the newest one'),
      ),
      parameter(
        'recurse',
        'With `restore` or `undo`: all keys that begin with this key, in one transaction. `cas` is then a revision after which none of them may have changed',
        flag,
      ),
      parameter('dry-run', 'With `restore` or `undo`: only lists what would be written', flag),
      parameter('locked', 'With `restore` or `undo`: also keys that a session holds', flag),
    ],
    body: binary('application/octet-stream'),
    answer: jsonByParameter(schema.boolean, { recurse: restoredSchema, 'dry-run': restoredSchema }),
    others: { 409: { description: 'The keys have changed, or a session holds the key' } },
  },
  'DELETE /v1/kv/{key}': {
    atAgent: 'proposal',
    summary: 'Deletes a key, or all that begin with it',
    needs: ['key:write'],
    query: [
      'dc',
      'cas',
      parameter('recurse', 'Deletes all keys that begin with this key, unless it is `false` or `0`', flag),
      ofServers(
        parameter(
          'unchanged-since',
          'With `recurse`: deletes nothing, and responds with false, if one of the keys has a higher `ModifyIndex` than this',
          schema.uint64,
        ),
      ),
    ],
    answer: json(schema.boolean),
  },
});
