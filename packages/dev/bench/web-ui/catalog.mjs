// A large catalog, written with transactions.
import { tokens } from '../../../web-ui/test/seed/tokens.mjs';

/** As many as a transaction may have. */
const OPERATIONS_MAX = 128;

export const serviceName = (at) => `service-${String(at).padStart(5, '0')}`;
const nodeName = (at) => `node-${String(at).padStart(4, '0')}`;
/** The one whose check changes; it is the first of the list while it is critical. */
const TURNING = 0;

async function transaction(url, operations) {
  const headers = { 'X-Consul-Token': tokens.management };
  const response = await fetch(`${url}/v1/txn`, { method: 'PUT', headers, body: JSON.stringify(operations) });
  if (!response.ok) throw new Error(`PUT /v1/txn: ${response.status} ${await response.text()}`);
}

const nodeSet = (at) => ({
  Node: { Verb: 'set', Node: { Node: nodeName(at), Address: `10.1.${at >> 8}.${at & 255}` } },
});
const serviceSet = (at, nodes, version = 1) => {
  const name = serviceName(at);
  const Service = { ID: `${name}-1`, Service: name, Port: 8_000, Tags: [`v${version}`] };
  return { Service: { Verb: 'set', Node: nodeName(at % nodes), Service } };
};
const checkSet = (at, nodes, Status, Output = '') => ({
  Check: {
    Verb: 'set',
    Check: {
      ...{ Node: nodeName(at % nodes), CheckID: `check-${at}`, Name: 'http' },
      ...{ ServiceID: `${serviceName(at)}-1`, Status, Output },
    },
  },
});

/** One instance with a check for each service. */
export async function register(url, { services, nodes }) {
  const all = Array.from({ length: nodes }, (_, at) => nodeSet(at));
  for (let at = 0; at < services; at++) all.push(serviceSet(at, nodes), checkSet(at, nodes, 'passing'));
  for (let from = 0; from < all.length; from += OPERATIONS_MAX)
    await transaction(url, all.slice(from, from + OPERATIONS_MAX));
}

/** @param output what the list shows as the reason */
export const turn = (url, output) => transaction(url, [checkSet(TURNING, 1, 'critical', output)]);

/** Changes as many services as fit into a transaction; returns their number. */
export async function writeMany(url, round) {
  const changed = Array.from({ length: OPERATIONS_MAX }, (_, at) => serviceSet(at + 1, 2_000, round + 2));
  await transaction(url, changed);
  return changed.length;
}

/** A row as the event stream has it, with one instance that is critical if there is an `output`. */
export const listed = (Name, { tag = 'v1', output } = {}) => ({
  ...{ Name, Datacenter: 'eu-central', Tags: [tag], Nodes: [nodeName(0)], ExternalSources: null, InstanceCount: 1 },
  ...{ ChecksPassing: output ? 0 : 1, ChecksWarning: 0, ChecksCritical: output ? 1 : 0 },
  ...{ GatewayConfig: {}, TransparentProxy: false, ConnectNative: false, ConnectedWithProxy: false },
  Instances: { Passing: output ? 0 : 1, Maintenance: 0, Warning: 0, Critical: output ? 1 : 0 },
  ...(output && { Reason: { Node: nodeName(0), CheckID: 'check-0', Name: 'http', Output: output } }),
});
