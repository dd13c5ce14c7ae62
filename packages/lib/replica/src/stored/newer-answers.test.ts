import { serviceHealth, Tables, topicKey } from '@tribune/state-store';
import { aCheck, aNode, aService } from '@tribune/state-store/testing';
import { NewerAnswers } from './newer-answers';
import { isOfKind } from './news';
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

describe('a response of revision 10, and a later one', () => {
  const at = (modifyIndex, row) => ({ ...row, createIndex: 1, modifyIndex });
  const node = (name, fields, index = 1) => at(index, aNode({ node: name, ...fields }));
  const db = (name, fields, index = 1) => at(index, aService({ node: name, id: 'db', service: 'db', ...fields }));
  const check = (name, fields, index = 1) =>
    at(index, aCheck({ node: name, checkId: 'up', serviceId: 'db', serviceName: 'db', status: 'passing', ...fields }));
  const whole = (name) => [node(name), db(name), check(name)];
  const PROXY = { id: 'p', service: 'p', proxy: { DestinationServiceName: 'db' } };
  const OF_NODE = { checkId: 'serf', serviceId: '', serviceName: '' };
  const filter = (fields) => ({ filter: { admits: () => true, selects: () => true, ...fields } });

  test.each([
    ['the same rows', {}, whole('a'), true],
    ['another output', {}, [check('a', {}, 11)], false],
    ['another output, for a list without checks', { shows: 'addresses' }, [check('a', {}, 11)], true],
    ['metadata of a node without its index', {}, [node('a', { meta: { v: '2' } }, 0)], false],
    ['a recovered check', filter(), [check('b', {}, 11)], false],
    ['a recovered node of an instance', filter(), [db('b'), check('b', OF_NODE, 11)], false],
    ['a recovered node without an instance', filter(), [check('b', OF_NODE, 11)], true],
    ['an old check that the filter left out', filter(), [check('b')], true],
    ['a change of another service', {}, [node('a'), check('a'), db('a', { id: 'web', service: 'web' }, 11)], true],
    ['a change that the reader may not see', {}, [db('hidden', {}, 11)], true],
    ['a change that the filter leaves out', filter({ admits: () => false }), [db('b', {}, 11)], true],
    ['the end of a maintenance', filter(), whole('b'), false],
    ['an instance that is still failing', filter(), [node('b'), db('b'), check('b', { status: 'warning' })], true],
    ['an instance that an expression leaves out', filter({ selects: () => false }), whole('b'), true],
    ['a new proxy', { isOfProxies: true }, [db('b', PROXY, 11)], false],
    ['a new proxy, for the instances', {}, [db('b', PROXY, 11)], true],
    ['a new passing check', { shows: 'checks' }, [check('a', { checkId: 'new' }, 11)], false],
    ['a new passing check, for DNS', { isDns: true }, [check('a', { checkId: 'new' }, 11)], true],
    ['a new warning, for DNS', { isDns: true }, [check('a', { checkId: 'new', status: 'warning' }, 11)], false],
  ])('%s', (_, fields, later, isGiven) => {
    const question = { topics: [], subject: { kind: 'service', service: 'db' }, ...fields };
    const entries = new StoredEntries({ scope: '', ageMsMax: 1 }, { clock: { wallMs: () => 0 } });
    const own = whole('a').filter((row) => isOfKind(question, row));
    entries.put('response/1', 'text', 0, 10, () => shownBy(own, question));
    entries.put('response/2', '', 0, 20, () => shownBy(later, later.length < 3 ? { shows: 'checks' } : {}));
    const mayRead = (row) => row.node !== 'hidden';
    const text = new NewerAnswers(entries, '').textOf('response/1', entries.get('response/1'), question, mayRead);
    expect(text).toBe(isGiven ? 'text' : undefined);
  });

  test.each([
    ["another copy of a peer's node", '/far', [node('a'), node('a', {}, 11)], true],
    [
      'an unchanged translated address',
      'dc2',
      [{ ...node('a'), address: 'wan', mayBeTranslated: true }, node('a')],
      true,
    ],
    ['a changed translated address', 'dc2', [{ ...node('a'), mayBeTranslated: true }, node('a', {}, 11)], false],
    ['a new address for the WAN', 'dc2', [node('a'), node('a', { taggedAddresses: { wan: 'wan' } }, 11)], false],
  ])('%s', (_, place, nodes, isKept) => {
    const entries = new StoredEntries({ scope: '', ageMsMax: 9 }, { clock: { wallMs: () => 1 } });
    nodes.forEach((one, time) => entries.put(`response/${time}`, 'text', time, 10, () => shownBy([one], { place })));
    const revise = (_text, changesOf) => (changesOf([[nodes[0]]])[0] ? 'revised' : 'empty');
    const question = { topics: [], place, shows: 'selection', revise };
    const text = new NewerAnswers(entries, '').textOf('response/0', entries.get('response/0'), question, () => true);
    expect(text).toBe(isKept ? 'text' : 'empty');
  });

  test('rows take over newer fields for DNS, but not for HTTP', () => {
    const { entries, topics } = storedServices();
    const weights = { passing: 7, warning: 1 };
    const changed = { ...aService({ node: 'n', id: 's0', service: 's0', weights }), createIndex: 1, modifyIndex: 99 };
    entries.put('response/1', '', 0, 99, () => shownBy([changed]));
    const rowsOf = (isDns) => new NewerAnswers(entries, '').rowsOf({ topics: [topics[0]], isDns });
    expect(serviceHealth(rowsOf(true), 's0').value).toMatchObject([{ service: { weights } }]);
    expect(rowsOf(false)).toBeUndefined();
  });
});
