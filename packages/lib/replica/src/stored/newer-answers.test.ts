import { serviceHealth, Tables, topicKey } from '@tribune/state-store';
import { aNode, aService } from '@tribune/state-store/testing';
import { NewerAnswers } from './newer-answers';
import { shownBy } from './shown';
import { StoredEntries } from './stored-entries';
import { encodeTopic, rowsIn } from './stored-rows';

const INDEXES = { createIndex: 1, modifyIndex: 1 };

afterEach(() => jest.restoreAllMocks());

/** Stores 50 services of one node, whose address changes before each. */
function storedServices() {
  const tables = new Tables();
  const entries = new StoredEntries({ scope: '', ageMsMax: 1 }, { clock: { wallMs: () => 0 } });
  const topics = Array.from({ length: 50 }, (_, at) => ({ kind: 'service', service: `s${at}` }));
  for (const { service } of topics)
    tables.services.put({ ...aService({ node: 'n', id: service, service }), ...INDEXES });
  const store = (topic, revision) => {
    tables.nodes.put({ ...aNode({ node: 'n', address: `10.0.0.${revision}` }), ...INDEXES });
    entries.put(topicKey(topic), encodeTopic(tables, topic), 0, revision, () => shownBy(rowsIn(tables, [topic])));
  };
  topics.forEach((topic, at) => store(topic, at + 1));
  const newer = new NewerAnswers(entries, '');
  const addressOf = (topic) => serviceHealth(newer.rowsOf({ topics: [topic] }), topic.service).value[0].node.address;
  return { entries, topics, store, addressOf };
}

function spyOnDecoding() {
  const from = jest.spyOn(Buffer, 'from');
  return () => from.mock.calls.filter(([, encoding]) => encoding === 'base64').map(([text]) => text);
}

test('of the many newer services on its node, a service decodes only the newest', () => {
  const { topics, addressOf } = storedServices();
  const decoded = spyOnDecoding();
  expect(addressOf(topics[0])).toBe('10.0.0.50');
  expect(decoded()).toHaveLength(2);
});

test('a newer catalog is decoded once for all services', () => {
  const { entries, topics, store, addressOf } = storedServices();
  store({ kind: 'catalog' }, 99);
  const decoded = spyOnDecoding();
  expect(new Set(topics.map(addressOf))).toEqual(new Set(['10.0.0.99']));
  expect(decoded().filter((text) => text === entries.get('catalog').text)).toHaveLength(1);
});
