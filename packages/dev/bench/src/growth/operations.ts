/** The measured operations. Most reads follow a write, so that no cached response serves them. */
import type { Api } from '../scale/api';
import { APPLICATION_POLICY, UNUSED_POLICY, type Clients, type Created, type Token } from './clients';
import { addressOf, checkOf, keyOf, nodeOf, serviceOf } from './contents';

/** The number rises by one with each call, and never repeats in a cluster. */
export type Operation = (clients: Clients, serial: number) => Promise<unknown>;

/** The check of this service changes on the node with the same number. */
const FLAPPING = 150;
/** A cluster of the usual size has at least this many objects of each kind. */
const OBJECTS = 100;
const RACKS = 20;

const someService = (serial: number): string => serviceOf(serial % OBJECTS);

/** Unlike `Api.read`, this asks once, and accepts a response that is not JSON. */
async function get(api: Api, path: string): Promise<string> {
  const { status, body } = await api.send('GET', path);
  if (status !== 200) throw new Error(`GET ${path}: ${status} ${body}`);
  return body;
}

const read =
  (pathOf: (serial: number) => string): Operation =>
  ({ application }, serial) =>
    get(application, pathOf(serial));

const write =
  (pathOf: (serial: number) => string, bodyOf?: (serial: number) => object): Operation =>
  ({ application }, serial) =>
    application.write('PUT', pathOf(serial), bodyOf?.(serial));

const inTurn =
  (...steps: readonly Operation[]): Operation =>
  async (clients, serial) => {
    for (const step of steps) await step(clients, serial);
  };

const writeEntry = (Kind: string, membersOf: (serial: number) => object): Operation =>
  write(
    () => '/config',
    (serial) => ({ Kind, Name: someService(serial), ...membersOf(serial) }),
  );

const writeKey = write(
  () => `/kv/${keyOf(0, 0)}`,
  (serial) => ({ serial }),
);

const changeCheck: Operation = ({ application }, serial) =>
  application.write('PUT', '/catalog/register', {
    Node: nodeOf(FLAPPING),
    Address: addressOf(FLAPPING),
    SkipNodeUpdate: true,
    Check: checkOf(serviceOf(FLAPPING), serial % 2 ? 'passing' : 'critical'),
  });

const passingNode =
  (members: object = {}): Operation =>
  async ({ application }, serial) => {
    const Node = `brief-${serial}`;
    const Service = { Service: Node, Port: 80, ...members };
    await application.write('PUT', '/catalog/register', { Node, Address: '127.8.0.1', Service });
    await application.write('PUT', '/catalog/deregister', { Node });
  };

const passingFolder: Operation = async ({ application }, serial) => {
  await application.write('PUT', `/kv/top-1/brief-${serial}/key`, { serial });
  await application.write('DELETE', `/kv/top-1/brief-${serial}/?recurse`);
};

const passingToken: Operation = async ({ operator, withToken }) => {
  const given = { Policies: [{ Name: APPLICATION_POLICY }], ExpirationTTL: '1h' };
  const { AccessorID, SecretID } = await operator.write<Token>('PUT', '/acl/token', given);
  await get(withToken(SecretID), `/kv/${keyOf(0, 2)}`);
  await operator.write('DELETE', `/acl/token/${AccessorID}`);
};

const passingSession: Operation = async ({ application }, serial) => {
  const { ID } = await application.write<Created>('PUT', '/session/create', { TTL: '1m' });
  await application.write('PUT', `/kv/top-2/lock-${serial}?acquire=${ID}`, { serial });
  await application.write('PUT', `/session/destroy/${ID}`);
};

const passingQuery: Operation = async ({ application }, serial) => {
  const query = { Name: `brief-${serial}`, Service: { Service: serviceOf(1) } };
  const { ID } = await application.write<Created>('POST', '/query', query);
  await application.write('DELETE', `/query/${ID}`);
};

const passingLocalService: Operation = async ({ application }, serial) => {
  await application.write('PUT', '/agent/service/register', { Name: `brief-${serial}`, Check: { TTL: '1h' } });
  await application.write('PUT', `/agent/service/deregister/brief-${serial}`);
};

const changePolicy: Operation = ({ operator, unusedPolicyId }, serial) =>
  operator.write('PUT', `/acl/policy/${unusedPolicyId}`, {
    Name: UNUSED_POLICY,
    Rules: `key "key-${serial}" { policy = "read" }`,
  });

const listTokens: Operation = async ({ operator }, serial) => {
  const { ID } = JSON.parse(await get(operator, `/acl/policy/name/policy-${serial % OBJECTS}`)) as Created;
  await get(operator, `/acl/tokens?policy=${ID}`);
};

const resolveUnknown: Operation = ({ dns }, serial) =>
  dns.resolve4(`unknown-${serial}.service.consul`).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOTFOUND') throw error;
  });

export const OPERATIONS: Readonly<Record<string, Operation>> = {
  'a key changes': writeKey,
  'a key changes; the top directories': inTurn(
    writeKey,
    read(() => '/kv/?keys&separator=/'),
  ),
  'a directory comes and goes': passingFolder,
  'a node comes and goes': passingNode(),
  'a sidecar comes and goes': passingNode({ Kind: 'connect-proxy', Proxy: { DestinationServiceName: serviceOf(1) } }),
  'a check changes': changeCheck,
  'a check changes; the health of a service': inTurn(
    changeCheck,
    read(() => `/health/service/${serviceOf(FLAPPING)}`),
  ),
  'a check changes; the critical checks': inTurn(
    changeCheck,
    read(() => '/health/state/critical'),
  ),
  'a check changes; the nearest instances': inTurn(
    changeCheck,
    read(() => `/health/service/${serviceOf(FLAPPING)}?near=_agent`),
  ),
  'a check changes; a prepared query over DNS': inTurn(changeCheck, ({ dns }, serial) =>
    dns.resolve4(`query-${serial % OBJECTS}.query.consul`),
  ),
  'a check changes; the topology of a service': inTurn(
    changeCheck,
    read((serial) => `/internal/ui/service-topology/${someService(serial)}?kind=`),
  ),
  'a check changes; the metrics of the server': inTurn(changeCheck, ({ server }) =>
    get(server, '/agent/metrics?format=prometheus'),
  ),
  'a node comes and goes; the nodes of a rack': inTurn(
    passingNode(),
    read((serial) => `/catalog/nodes?node-meta=rack:rack-${serial % RACKS}`),
  ),
  'a node comes and goes; a reverse DNS query': inTurn(passingNode(), ({ dns }, serial) =>
    dns.resolvePtr(
      `${addressOf(serial % OBJECTS)
        .split('.')
        .reverse()
        .join('.')}.in-addr.arpa`,
    ),
  ),
  'a DNS query for an unknown service': resolveUnknown,
  'a token is created, used and deleted': passingToken,
  'an unused policy changes': changePolicy,
  'the tokens of a policy': listTokens,
  'a session locks a key and ends': passingSession,
  'the defaults of a service change': writeEntry('service-defaults', (serial) => ({
    Protocol: 'http',
    Meta: { serial: String(serial) },
  })),
  'a resolver changes; its chain': inTurn(
    writeEntry('service-resolver', (serial) => ({ ConnectTimeout: `${serial}s` })),
    read((serial) => `/discovery-chain/${someService(serial)}`),
  ),
  'an intention changes; its check': inTurn(
    writeEntry('service-intentions', (serial) => ({ Sources: [{ Name: `caller-${serial}`, Action: 'allow' }] })),
    read((serial) => `/connect/intentions/check?source=caller-${serial}&destination=${someService(serial)}`),
  ),
  'a prepared query comes and goes': passingQuery,
  'a local service comes and goes': passingLocalService,
  'a local check changes': write((serial) => `/agent/check/${serial % 2 ? 'pass' : 'fail'}/service:local-1`),
  'a heartbeat of a local check': write(() => '/agent/check/pass/service:local-2'),
  'the health of a local service': read(() => '/agent/health/service/name/local-3'),
};
