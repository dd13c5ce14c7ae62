import { encodeJson, instanceRecord, nodeRecord, serviceNodeRecord } from '@tribune/http-api';
import { aNode, aService } from '@tribune/state-store/testing';
import { revisedResult, rowsOfBody } from './stored-body';

const OF_NODE = { address: '10.0.0.2', meta: { rack: 'a' }, taggedAddresses: { lan: '10.0.0.2' } };
const OF_INSTANCE = {
  ...{ address: '10.0.0.3', port: 80, tags: ['a'], meta: { v: '2' }, weights: { passing: 3, warning: 2 } },
  taggedAddresses: { lan: { address: '10.0.0.3', port: 80 } },
  ports: [{ name: 'http', port: 80, isDefault: true }],
};
const INDEXES = { createIndex: 1, modifyIndex: 2 };

const rows = (ofNode, ofInstance) => ({
  node: { ...aNode(ofNode), ...INDEXES },
  service: { ...aService(ofInstance), ...INDEXES },
});
const health = ({ node, service }) => ({
  Node: nodeRecord.print(node, false),
  Service: instanceRecord.print(service, false),
  Checks: [],
});
const bodyOf = (value) => Buffer.from(encodeJson(value, 'compact'));

test.each([
  ['health', health],
  ['the catalog', (one) => serviceNodeRecord.print(one, false)],
])('the rows in a response of %s have the fields of the records', (_, print) => {
  const body = bodyOf([print(rows(OF_NODE, OF_INSTANCE))]);
  expect(rowsOfBody(body, false)).toMatchObject([OF_NODE, OF_INSTANCE]);
});

test('a result that takes over these fields is the one that a server would give', () => {
  const older = bodyOf({ Nodes: [health(rows())] });
  const revised = revisedResult(older, false, 'compact', () => [[OF_NODE, OF_INSTANCE]]);
  expect(JSON.parse(revised)).toEqual(JSON.parse(bodyOf({ Nodes: [health(rows(OF_NODE, OF_INSTANCE))] })));
});
