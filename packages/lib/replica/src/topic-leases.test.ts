import type { Topic } from '@tribune/protocol';
import { topicKey } from '@tribune/state-store';
import { topicKeysCovering } from './topic-leases';

describe('the topics of a watch key', () => {
  const cases: [Topic, string, boolean][] = [
    [{ kind: 'catalog' }, 'service/web', true],
    [{ kind: 'catalog' }, 'kv/web', false],
    [{ kind: 'service', service: 'Web' }, 'service/web', true],
    [{ kind: 'service', service: 'web' }, 'connect/web', true],
    [{ kind: 'service', service: 'web' }, 'service/web2', false],
    [{ kind: 'node', node: 'N' }, 'node/n', true],
    [{ kind: 'kvPrefix', prefix: 'a/' }, 'kv/a/b', true],
    [{ kind: 'kvPrefix', prefix: 'a/' }, 'kv-prefix/a/b/', true],
    [{ kind: 'kvPrefix', prefix: 'a/' }, 'kv-prefix/a', false],
    [{ kind: 'kvPrefix', prefix: '' }, 'kv', true],
    [{ kind: 'kvPrefix', prefix: 'a' }, 'kv', false],
    [{ kind: 'sessions' }, 'session/x', true],
    [{ kind: 'sessions' }, 'kv/session', false],
    [{ kind: 'entries', of: 'color' }, 'entries/color', true],
    [{ kind: 'entries', of: 'color' }, 'entries/colors', false],
  ];
  it.each(cases)('%j: %s is %s', (topic, key, expected) => {
    const lengths = topic.kind === 'kvPrefix' ? [topic.prefix.length] : [];
    expect([...topicKeysCovering(key, lengths)].includes(topicKey(topic))).toBe(expected);
  });
});
