import { scenario } from '../../lib/scenario.mjs';

export const kv = scenario('kv', 'dev', (t, f) => {
  t('missing key', 'GET /v1/kv/k/none');
  t('missing key raw', 'GET /v1/kv/k/none?raw');
  t('missing prefix recurse', 'GET /v1/kv/k/none?recurse');
  t('missing prefix keys', 'GET /v1/kv/k/none?keys');
  t('no key', 'GET /v1/kv/');
  t('no key raw', 'GET /v1/kv/?raw');
  t('no key put', 'PUT /v1/kv/', { body: 'v' });
  t('no key delete', 'DELETE /v1/kv/');
  t('without slash', 'GET /v1/kv');
  t('put', 'PUT /v1/kv/k/a', { body: 'hello' });
  t('get', 'GET /v1/kv/k/a', { capture: { m: '[0].ModifyIndex' } });
  t('get raw', 'GET /v1/kv/k/a?raw');
  t('get raw with recurse', 'GET /v1/kv/k/a?raw&recurse');
  t('get compact or pretty', 'GET /v1/kv/k/a?pretty');
  t('overwrite', 'PUT /v1/kv/k/a', { body: 'hello2' });
  t('get after overwrite', 'GET /v1/kv/k/a');
  t('put same value again', 'PUT /v1/kv/k/a', { body: 'hello2' });
  t('put empty value', 'PUT /v1/kv/k/empty', { body: '' });
  t('get empty value', 'GET /v1/kv/k/empty');
  t('get empty value raw', 'GET /v1/kv/k/empty?raw');
  t('put binary value', 'PUT /v1/kv/k/bin', { body: Buffer.from([0, 1, 2, 250, 255, 10]) });
  t('get binary value', 'GET /v1/kv/k/bin');
  t('get binary raw', 'GET /v1/kv/k/bin?raw', { extract: (r) => r.body.toString('hex') });
  t('put flags', 'PUT /v1/kv/k/fl?flags=42', { body: 'x' });
  t('get flags', 'GET /v1/kv/k/fl');
  t('put without flags resets them', 'PUT /v1/kv/k/fl', { body: 'x' });
  t('get reset flags', 'GET /v1/kv/k/fl');
  t('largest flags', 'PUT /v1/kv/k/fl?flags=18446744073709551615', { body: 'x' });
  t('get largest flags', 'GET /v1/kv/k/fl');
  t('flags too large', 'PUT /v1/kv/k/fl?flags=18446744073709551616', { body: 'x' });
  t('flags not a number', 'PUT /v1/kv/k/fl?flags=abc', { body: 'x' });
  t('flags negative', 'PUT /v1/kv/k/fl?flags=-1', { body: 'x' });
  t('flags empty', 'PUT /v1/kv/k/fl?flags=', { body: 'x' });
  t('key with encoded slash', 'PUT /v1/kv/k/en%2Fco', { body: 'x' });
  t('get key with encoded slash', 'GET /v1/kv/k/en/co');
  t('key with space', 'PUT /v1/kv/k/sp%20ace', { body: 'x' });
  t('get key with space', 'GET /v1/kv/k/sp%20ace');
  t('key with plus', 'PUT /v1/kv/k/pl+us', { body: 'x' });
  t('get key with plus', 'GET /v1/kv/k/pl+us');
  t('key with unicode', 'PUT /v1/kv/k/%C3%A9%E2%82%AC', { body: '\u00e9' });
  t('get key with unicode', 'GET /v1/kv/k/%C3%A9%E2%82%AC');
  t('key with trailing slash', 'PUT /v1/kv/k/dir/', { body: 'x' });
  t('get key with trailing slash', 'GET /v1/kv/k/dir/');
  t('get the same without the slash', 'GET /v1/kv/k/dir');
  t('key with percent', 'PUT /v1/kv/k/100%25', { body: 'x' });
  t('key with question mark', 'PUT /v1/kv/k/q%3Fm', { body: 'x' });
  t('html characters in a key', 'PUT /v1/kv/k/%3Ca%26b%3E', { body: '<&>' });
  t('html characters are escaped', 'GET /v1/kv/k/%3Ca%26b%3E', { extract: (r) => /\\u003c/.test(r.text) });
  t('chunked put', 'PUT /v1/kv/k/chunk', { body: 'chunked value', chunked: true });
  t('get chunked put', 'GET /v1/kv/k/chunk?raw');
  t('put with form content type', 'PUT /v1/kv/k/form', {
    body: 'a=b&c=d',
    headers: { 'Content-Type': 'application/x-www-form-urlencoded' },
  });
  t('get form content', 'GET /v1/kv/k/form?raw');
  t('recurse lists in order', 'GET /v1/kv/k/?recurse');
  t('recurse without trailing slash', 'GET /v1/kv/k?recurse');
  t('recurse consistent', 'GET /v1/kv/k/fl?recurse&consistent');
  t('keys', 'GET /v1/kv/k/?keys');
  t('keys with separator', 'GET /v1/kv/k/?keys&separator=/');
  t('keys with separator and no slash', 'GET /v1/kv/k?keys&separator=/');
  t('keys with other separator', 'GET /v1/kv/k/?keys&separator=o');
  t('keys with old separator spelling', 'GET /v1/kv/k/?keys&seperator=/');
  t('keys with empty separator', 'GET /v1/kv/k/?keys&separator=');
  t('keys of one key', 'GET /v1/kv/k/a?keys');
  t('recurse wins over keys', 'GET /v1/kv/k/a?keys&recurse');
  t('cas create', 'PUT /v1/kv/c/a?cas=0', { body: '1' });
  t('cas create again', 'PUT /v1/kv/c/a?cas=0', { body: '2' });
  t('cas get', 'GET /v1/kv/c/a', { capture: { cm: '[0].ModifyIndex' } });
  t('cas wrong index', 'PUT /v1/kv/c/a?cas=1', { body: '3' });
  t('cas right index', 'PUT /v1/kv/c/a?cas={{cm}}', { body: '4' });
  t('cas stale index', 'PUT /v1/kv/c/a?cas={{cm}}', { body: '5' });
  t('cas result', 'GET /v1/kv/c/a', { capture: { cm2: '[0].ModifyIndex' } });
  t('cas not a number', 'PUT /v1/kv/c/a?cas=abc', { body: '5' });
  t('cas empty', 'PUT /v1/kv/c/a?cas=', { body: '5' });
  t('cas on missing key with index', 'PUT /v1/kv/c/none?cas=7', { body: '5' });
  t('cas with acquire', 'PUT /v1/kv/c/a?cas=1&acquire=x', { body: '5' });
  t('acquire with release', 'PUT /v1/kv/c/a?acquire=x&release=y', { body: '5' });
  t('delete cas zero', 'DELETE /v1/kv/c/a?cas=0');
  t('delete cas wrong', 'DELETE /v1/kv/c/a?cas=1');
  t('delete cas bad number', 'DELETE /v1/kv/c/a?cas=zz');
  t('delete cas with recurse', 'DELETE /v1/kv/c/a?cas=1&recurse');
  t('delete cas right', 'DELETE /v1/kv/c/a?cas={{cm2}}');
  t('deleted by cas', 'GET /v1/kv/c/a');
  t('delete cas missing key', 'DELETE /v1/kv/c/none?cas=5');
  t('delete missing key', 'DELETE /v1/kv/c/none');
  t('largest value', 'PUT /v1/kv/big/a', { body: Buffer.alloc(524288, 97) });
  t('largest value length', 'GET /v1/kv/big/a?raw', { compare: 'none', extract: (r) => r.body.length });
  t('value too large', 'PUT /v1/kv/big/b', { body: Buffer.alloc(524289, 97) });
  t('value too large was not stored', 'GET /v1/kv/big/b');
  t('delete', 'DELETE /v1/kv/k/a');
  t('deleted', 'GET /v1/kv/k/a');
  t('recreated key', 'PUT /v1/kv/k/a', { body: 'again' });
  t('recreated key indexes', 'GET /v1/kv/k/a');
  t('delete recurse', 'DELETE /v1/kv/k/?recurse');
  t('deleted recurse', 'GET /v1/kv/k/?keys');
  t('delete recurse of nothing', 'DELETE /v1/kv/k/?recurse');
  t('delete recurse prefix semantics setup', 'PUT /v1/kv/pre/x1', { body: '1' });
  f('prefix sibling', 'PUT /v1/kv/prefix/x2', { body: '1' });
  t('delete recurse takes every key with the prefix', 'DELETE /v1/kv/pre?recurse');
  t('sibling is gone too', 'GET /v1/kv/prefix/x2');
  t('delete everything', 'DELETE /v1/kv/?recurse');
  t('keys of an empty store', 'GET /v1/kv/?keys');
  t('recurse of an empty store', 'GET /v1/kv/?recurse');
});

export const lock = scenario('lock', 'dev', (t, f) => {
  f('session one', 'PUT /v1/session/create', { body: { LockDelay: '0s', Name: 'one' }, capture: { s1: 'ID' } });
  f('session two', 'PUT /v1/session/create', { body: { LockDelay: '0s', Name: 'two' }, capture: { s2: 'ID' } });
  t('acquire', 'PUT /v1/kv/l/a?acquire={{s1}}', { body: 'one' });
  t('acquired entry', 'GET /v1/kv/l/a');
  t('acquire by another', 'PUT /v1/kv/l/a?acquire={{s2}}', { body: 'two' });
  t('acquire again by the holder', 'PUT /v1/kv/l/a?acquire={{s1}}', { body: 'one again' });
  t('lock index unchanged', 'GET /v1/kv/l/a');
  t('plain put while locked', 'PUT /v1/kv/l/a', { body: 'plain' });
  t('plain put keeps the lock', 'GET /v1/kv/l/a');
  t('release by another', 'PUT /v1/kv/l/a?release={{s2}}', { body: 'x' });
  t('release', 'PUT /v1/kv/l/a?release={{s1}}', { body: 'released' });
  t('released entry', 'GET /v1/kv/l/a');
  t('release twice', 'PUT /v1/kv/l/a?release={{s1}}', { body: 'x' });
  t('acquire by the second', 'PUT /v1/kv/l/a?acquire={{s2}}&flags=7', { body: 'two' });
  t('lock index grew', 'GET /v1/kv/l/a');
  t('acquire with unknown session', 'PUT /v1/kv/l/a?acquire=11111111-2222-3333-4444-555555555555', { body: 'x' });
  t('acquire with malformed session', 'PUT /v1/kv/l/a?acquire=zz', { body: 'x' });
  t('acquire with empty session', 'PUT /v1/kv/l/a?acquire=', { body: 'x' });
  t('release of missing key', 'PUT /v1/kv/l/none?release={{s1}}', { body: 'x' });
  t('release with unknown session', 'PUT /v1/kv/l/a?release=11111111-2222-3333-4444-555555555555', { body: 'x' });
  t('delete while locked', 'DELETE /v1/kv/l/a');
  t('deleted while locked', 'GET /v1/kv/l/a');
  f('hold b', 'PUT /v1/kv/l/b?acquire={{s1}}', { body: 'b' });
  t('destroy the holder', 'PUT /v1/session/destroy/{{s1}}');
  t('key is released', 'GET /v1/kv/l/b');
  t('acquire right after with no lock delay', 'PUT /v1/kv/l/b?acquire={{s2}}', { body: 'x' });
  f('session with delay', 'PUT /v1/session/create', { body: { LockDelay: '3s' }, capture: { s3: 'ID' } });
  f('hold c', 'PUT /v1/kv/l/c?acquire={{s3}}', { body: 'c' });
  f('destroy c holder', 'PUT /v1/session/destroy/{{s3}}');
  t('acquire within the lock delay', 'PUT /v1/kv/l/c?acquire={{s2}}', { body: 'x' });
  t('acquire after the lock delay', 'PUT /v1/kv/l/c?acquire={{s2}}', { body: 'x', sleep: 3300 });
  f('session that deletes', 'PUT /v1/session/create', {
    body: { Behavior: 'delete', LockDelay: '0s' },
    capture: { s4: 'ID' },
  });
  f('hold d', 'PUT /v1/kv/l/d?acquire={{s4}}', { body: 'd' });
  f('not held', 'PUT /v1/kv/l/e', { body: 'e' });
  f('destroy d holder', 'PUT /v1/session/destroy/{{s4}}');
  t('key is deleted with its session', 'GET /v1/kv/l/d');
  t('other key stays', 'GET /v1/kv/l/e');
  f('clean', 'DELETE /v1/kv/l/?recurse');
  f('clean session', 'PUT /v1/session/destroy/{{s2}}');
});

export const blocking = scenario('blocking', 'dev', (t, f) => {
  f('put', 'PUT /v1/kv/b/a', { body: '1' });
  t('index header', 'GET /v1/kv/b/a', { index: { save: 'i1' } });
  t('index zero does not block', 'GET /v1/kv/b/a?index=0&wait=5s', { ms: [0, 1500] });
  t('older index does not block', 'GET /v1/kv/b/a?index=1&wait=5s', { ms: [0, 1500] });
  t('waits its time', 'GET /v1/kv/b/a?index={{I1}}&wait=700ms', { ms: [650, 2500], index: { vs: 'i1' } });
  t('future index waits', 'GET /v1/kv/b/a?index=999999999&wait=500ms', { ms: [450, 2500] });
  t('wakes on change', 'GET /v1/kv/b/a?index={{I1}}&wait=20s', {
    ms: [400, 5000],
    meanwhile: [{ after: 500, req: 'PUT /v1/kv/b/a', body: '2' }],
    index: { vs: 'i1', save: 'i2' },
  });
  t('unrelated write does not wake', 'GET /v1/kv/b/a?index={{I2}}&wait=1500ms', {
    ms: [1400, 4000],
    meanwhile: [{ after: 300, req: 'PUT /v1/kv/other', body: '2' }],
    index: { vs: 'i2' },
  });
  t('wakes on delete', 'GET /v1/kv/b/a?index={{I2}}&wait=20s', {
    ms: [300, 5000],
    meanwhile: [{ after: 400, req: 'DELETE /v1/kv/b/a' }],
    index: { vs: 'i2', save: 'i3' },
  });
  t('missing key has an index', 'GET /v1/kv/b/a', { index: { save: 'i4' } });
  t('wakes on creation', 'GET /v1/kv/b/a?index={{I4}}&wait=20s', {
    ms: [300, 5000],
    meanwhile: [{ after: 400, req: 'PUT /v1/kv/b/a', body: '3' }],
    index: { vs: 'i4' },
  });
  f('second key', 'PUT /v1/kv/b/x/1', { body: '1' });
  t('prefix index', 'GET /v1/kv/b/x/?recurse', { index: { save: 'p1' } });
  t('prefix ignores other keys', 'GET /v1/kv/b/x/?recurse&index={{P1}}&wait=900ms', {
    ms: [850, 3000],
    meanwhile: [{ after: 200, req: 'PUT /v1/kv/b/y', body: '1' }],
    index: { vs: 'p1' },
  });
  t('prefix wakes on a new key', 'GET /v1/kv/b/x/?recurse&index={{P1}}&wait=20s', {
    ms: [300, 5000],
    meanwhile: [{ after: 400, req: 'PUT /v1/kv/b/x/2', body: '1' }],
    index: { vs: 'p1', save: 'p2' },
  });
  t('prefix wakes on a deleted key', 'GET /v1/kv/b/x/?recurse&index={{P2}}&wait=20s', {
    ms: [300, 5000],
    meanwhile: [{ after: 400, req: 'DELETE /v1/kv/b/x/2' }],
    index: { vs: 'p2', save: 'p3' },
  });
  t('keys index', 'GET /v1/kv/b/x/?keys', { index: { save: 'q1' } });
  t('keys wake on a new key', 'GET /v1/kv/b/x/?keys&index={{Q1}}&wait=20s', {
    ms: [300, 5000],
    meanwhile: [{ after: 400, req: 'PUT /v1/kv/b/x/3', body: '1' }],
    index: { vs: 'q1' },
  });
  t('services index', 'GET /v1/catalog/services', { index: { save: 'sv' } });
  t('services wake on a new service', 'GET /v1/catalog/services?index={{SV}}&wait=20s', {
    ms: [300, 5000],
    meanwhile: [
      {
        after: 400,
        req: 'PUT /v1/catalog/register',
        body: { Node: 'blk', Address: '10.9.9.9', Service: { Service: 'blksvc' } },
      },
    ],
    index: { vs: 'sv' },
  });
  t('service nodes index', 'GET /v1/catalog/service/blksvc', { index: { save: 'sn' } });
  t('service nodes ignore another service', 'GET /v1/catalog/service/blksvc?index={{SN}}&wait=900ms', {
    ms: [850, 3000],
    meanwhile: [
      {
        after: 200,
        req: 'PUT /v1/catalog/register',
        body: { Node: 'blk', Address: '10.9.9.9', Service: { Service: 'blkother' } },
      },
    ],
    index: { vs: 'sn' },
  });
  t('service nodes wake on deregistration', 'GET /v1/catalog/service/blksvc?index={{SN}}&wait=20s', {
    ms: [300, 5000],
    meanwhile: [{ after: 400, req: 'PUT /v1/catalog/deregister', body: { Node: 'blk', ServiceID: 'blksvc' } }],
    index: { vs: 'sn' },
  });
  t('health of an unknown service index', 'GET /v1/health/service/blkh', { index: { save: 'hh' } });
  t('health wakes when the service appears', 'GET /v1/health/service/blkh?index={{HH}}&wait=20s', {
    ms: [300, 5000],
    meanwhile: [
      {
        after: 400,
        req: 'PUT /v1/catalog/register',
        body: { Node: 'blk', Address: '10.9.9.9', Service: { Service: 'blkh' } },
      },
    ],
    index: { vs: 'hh' },
  });
  t('sessions index', 'GET /v1/session/list', { index: { save: 'ss' } });
  t('sessions wake on a new session', 'GET /v1/session/list?index={{SS}}&wait=20s', {
    ms: [300, 5000],
    meanwhile: [{ after: 400, req: 'PUT /v1/session/create', body: { Name: 'blk' } }],
    index: { vs: 'ss' },
    capture: { bs: '[0].ID' },
  });
  t('cached first', 'GET /v1/health/service/blkh?cached');
  t('cached second', 'GET /v1/health/service/blkh?cached');
  t('cached with max age zero', 'GET /v1/health/service/blkh?cached', { headers: { 'Cache-Control': 'max-age=0' } });
  t('cached services', 'GET /v1/catalog/service/blkh?cached');
  t('cached intentions match', 'GET /v1/connect/intentions/match?by=source&name=x&cached');
  f('clean node', 'PUT /v1/catalog/deregister', { body: { Node: 'blk' } });
  f('clean session', 'PUT /v1/session/destroy/{{bs}}');
  f('clean kv', 'DELETE /v1/kv/?recurse');
});

export default [kv, lock, blocking];
