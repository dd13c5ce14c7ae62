import { TokenLease, TopicLease } from './permit';

test('many brief readers of a topic do not displace the one that keeps it for an hour', () => {
  const [cached, ...brief] = Array.from({ length: 100 }, (_, id) => new TokenLease(id));
  const topic = new TopicLease(100, brief[0], { kind: 'catalog' });
  for (const token of [cached, ...brief]) {
    for (const lease of [token, topic]) lease.use(token === cached ? 3_600_000 : 60_000);
    topic.addReader(token);
  }
  expect([topic.readers.size, topic.readers.has(cached), topic.readers.has(brief.at(-1))]).toEqual([32, true, true]);
});
