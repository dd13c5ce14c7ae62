import { StateMachine } from '@tribune/state-store';
import { blockersOf } from './findings';

test.each([
  ['an agent of Consul that streams', { usesStreaming: true }, undefined, true],
  ['one whose files have changed, but that has not restarted', { usesStreaming: true }, false, true],
  ['the files of another agent that streams', { usesStreaming: false }, true, true],
  ['an agent of Consul that does not stream', { usesStreaming: false }, false, false],
  ['an agent of Tribune', undefined, true, false],
])('whether the migration is blocked by %s', (_what, consulAgent, usesStreaming, isBlocked) => {
  const blockers = blockersOf({
    state: { tables: new StateMachine().view.tables, unsupported: new Map() },
    cluster: { unhealthyServers: [], consulAgent },
    config: usesStreaming === undefined ? undefined : { problems: [], agent: { usesStreaming } },
    objects: { problems: [] },
  });
  expect(blockers).toEqual(isBlocked ? [expect.stringContaining('use_streaming_backend')] : []);
});
