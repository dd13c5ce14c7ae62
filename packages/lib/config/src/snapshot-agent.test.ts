import { snapshotAgentProblems } from './snapshot-agent';

test('a sound block has no problem', () => {
  const block = {
    snapshot: [{ interval: '30m', retain: 3, stale: true }],
    login: { meta: { a: 'b' } },
    aws_storage: { s3_bucket: 'b' },
  };
  for (const sound of [block, {}, null]) expect(snapshotAgentProblems(sound)).toEqual([]);
});

test.each([
  [{ snapshot: { retian: 100 } }, 'snapshot_agent.snapshot.retian: unknown key; did you mean snapshot.retain?'],
  [{ aws_storage: { bucket: 'b' } }, 'snapshot_agent.aws_storage.bucket: unknown key'],
  [
    { snapshot: { interval: '1d' } },
    'snapshot_agent.snapshot.interval: expected a duration such as "1h" or "24h", got "1d"',
  ],
  [
    { google_storage: { bucket: 'b' }, aws_storage: { s3_bucket: 'b' } },
    'cannot be combined with google_storage.bucket',
  ],
  [{ azure_blob_storage: { container_name: 'b' } }, 'needs account_name'],
  [{ azure_blob_storage: { environment: 'mars' } }, 'expected AZUREPUBLICCLOUD'],
])('%j is named', (block, line) => {
  expect(snapshotAgentProblems(block).map(({ key, message }) => `${key}: ${message}`)).toEqual([
    expect.stringContaining(line),
  ]);
});
