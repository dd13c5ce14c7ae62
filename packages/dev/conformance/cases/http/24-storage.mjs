// Corners of KV, transactions, sessions and queries that clients of today touch: profile dev.
import { scenario } from '../../lib/scenario.mjs';

const b64 = (s) => Buffer.from(s).toString('base64');
const txn = 'PUT /v1/txn';

export const txns = scenario('txn-corners', 'dev', (t, f) => {
  const kvOp = (Verb, Key, more = {}) => ({ KV: { Verb, Key, ...more } });
  t('get or empty', txn, { body: [kvOp('get-or-empty', 'tc/none')] });
  t('get or empty of a key', txn, { body: [kvOp('set', 'tc/a', { Value: b64('1') }), kvOp('get-or-empty', 'tc/a')] });
  t('delete cas right', txn, { body: [kvOp('get', 'tc/a')], capture: { TCA: 'Results[0].KV.ModifyIndex' } });
  t('delete cas right done', txn, { body: '[{"KV":{"Verb":"delete-cas","Key":"tc/a","Index":{{TCA}}}}]' });
  t('delete tree and set', txn, {
    body: [
      kvOp('set', 'tc/t/1', { Value: b64('1') }),
      kvOp('delete-tree', 'tc/t/'),
      kvOp('set', 'tc/t/2', { Value: b64('2') }),
      kvOp('get-tree', 'tc/t/'),
    ],
  });
  t('same key twice', txn, {
    body: [kvOp('set', 'tc/s', { Value: b64('1') }), kvOp('set', 'tc/s', { Value: b64('2') }), kvOp('get', 'tc/s')],
  });
  t('flags survive', txn, { body: [kvOp('set', 'tc/f', { Value: b64('1'), Flags: 7 }), kvOp('get', 'tc/f')] });
  t('value of null', txn, { body: [kvOp('set', 'tc/n', { Value: null }), kvOp('get', 'tc/n')] });
  t('namespace', txn, { body: [kvOp('get', 'tc/a', { Namespace: 'team' })] });
  t('partition', txn, { body: [kvOp('get', 'tc/a', { Partition: 'team' })] });
  t('128 operations', txn, {
    body: Array.from({ length: 128 }, (_, i) => kvOp('set', `tc/m/${i}`, { Value: b64('x') })),
    compare: 'none',
    extract: (r) => r.json.Results.length,
  });
  t('129 operations', txn, {
    body: Array.from({ length: 129 }, (_, i) => kvOp('set', `tc/m/${i}`, { Value: b64('x') })),
  });
  t('session delete', txn, {
    body: [{ Session: { Verb: 'delete', Session: { ID: '11111111-2222-3333-4444-555555555555' } } }],
  });
  t('service with several ports', txn, {
    body: [
      { Node: { Verb: 'set', Node: { Node: 'tcn', Address: '10.9.8.1' } } },
      {
        Service: {
          Verb: 'set',
          Node: 'tcn',
          Service: { ID: 's', Service: 'tc', Ports: [{ Name: 'a', Port: 1, Default: true }] },
        },
      },
      { Service: { Verb: 'get', Node: 'tcn', Service: { ID: 's', Service: 'tc' } } },
    ],
  });
  t('service with a locality', txn, {
    body: [
      {
        Service: { Verb: 'set', Node: 'tcn', Service: { ID: 's2', Service: 'tc', Port: 1, Locality: { Region: 'r' } } },
      },
    ],
  });
  t('service with a meta that is too long', txn, {
    body: [
      { Service: { Verb: 'set', Node: 'tcn', Service: { ID: 's3', Service: 'tc', Meta: { k: 'v'.repeat(513) } } } },
    ],
  });
  t('by POST', 'POST /v1/txn', { body: [kvOp('get', 'tc/a')] });
  f('clean', 'DELETE /v1/kv/tc/?recurse');
  f('clean node', 'PUT /v1/catalog/deregister', { body: { Node: 'tcn' } });
});

export default [txns];
