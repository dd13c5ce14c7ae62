import { NO_ACCESS_CONTROL, UNLIMITED_GRANT } from '@tribune/acl';
import { Fence } from '@tribune/replica';
import { Caller } from '../caller';
import { TO_SERVER, Waiting } from '../outcome';
import { tenancy } from './tenancy';
import { tokenTenant } from './token';

const SHOP = { partition: 'default', namespace: 'shop' };
const later = () => new Promise((resolve) => setTimeout(resolve, 5));

/** An agent whose view is loading a state. `says` is what the leader adds to a fence. */
function loadingAgent(isOn, says = {}) {
  const agent = { isLoaded: false };
  const view = {
    tables: { entries: { get: () => (agent.isLoaded && isOn ? {} : undefined) } },
    withTopics: (_topics, run) => run(),
    atLeast: () =>
      later()
        .then(later)
        .then(() => (agent.isLoaded = true)),
  };
  const state = { readFence: () => ({ kind: 'confirmed', revision: 9, ...says }) };
  const known = {
    get hasTenants() {
      return agent.isLoaded && isOn;
    },
    get isUndecided() {
      return !agent.isLoaded;
    },
    get isKnown() {
      return agent.isLoaded;
    },
    confirm: async () => undefined,
  };
  const clock = { monotonicMs: () => 0, setTimer: () => ({ cancel: () => undefined }) };
  const fence = new Fence(state, view, { answer: async (ask) => ask() });
  return Object.assign(agent, { view, fence, clock, tenancy: known, access: NO_ACCESS_CONTROL, datacenter: 'dc1' });
}

function operationOf(request, resolve = () => UNLIMITED_GRANT) {
  const caller = new Caller('secret', { ...NO_ACCESS_CONTROL, resolve }, { node: '', address: '', message: '' });
  const decodeWith = (hasTenants) => void (operation.hasTenants = hasTenants);
  const operation = { caller, reach: {}, datacenter: '', decodeWith, ...request };
  return operation;
}

test.each([
  ['has no tenants', { isWithoutTenants: true }, false, 'at once'],
  ['has tenants', {}, true, 'with tenants'],
  ['does not tell', {}, false, 'after the load'],
])(
  'a write outlasts the wait for its token while a large state loads, if the cluster %s',
  async (_, says, isOn, expected) => {
    const agent = loadingAgent(isOn, says);
    const resolve = () =>
      agent.isLoaded
        ? { ...UNLIMITED_GRANT, tenant: SHOP }
        : later().then(() => Promise.reject(new Error('no leader')));
    const handle = ({ caller }) =>
      caller.tenant === SHOP ? 'with tenants' : agent.isLoaded ? 'after the load' : 'at once';
    const operation = operationOf({ reach: { tenancy: 'none', limitedAs: 'Txn' } }, resolve);
    expect(await tenancy(agent, tokenTenant(agent, handle))(operation)).toBe(expected);
  },
);

test.each([
  ['names a tenant', { asksForTenants: true, refusalWithoutTenants: 'refused' }, 'refused'],
  ['asks for the edition', { reach: { namesEdition: true } }, false],
])('a read that %s waits until the state has loaded', async (_, request, withoutTenants) => {
  const read = (isOn) =>
    tenancy(loadingAgent(isOn), (one) => one.hasTenants)(operationOf({ isRead: true, ...request }));
  expect([await read(true), await read(false)]).toEqual([true, withoutTenants]);
});

test.each([
  ['a result', (arrive) => arrive().then(() => 'outdated')],
  ['an error', (arrive) => arrive().then(() => Promise.reject(new Error('outdated')))],
  ['a wait', (arrive) => new Waiting((send) => void arrive().then(() => send('outdated')))],
])('a read is repeated if the switch arrives before %s', async (_, first) => {
  const agent = loadingAgent(true);
  const handle = ({ hasTenants }) => (hasTenants ? 'repeated' : first(() => agent.view.atLeast(9)));
  const outcome = await tenancy(agent, handle)(operationOf({ isRead: true }));
  expect(outcome instanceof Waiting ? await new Promise(outcome.subscribe) : outcome).toBe('repeated');
});

test.each([
  ['DENIED', true, 'written'],
  ['DENIED', false, 'DENIED'],
  ['OUTCOME_UNKNOWN', true, 'OUTCOME_UNKNOWN'],
])("a client agent's proposal that fails with %s, with tenants enabled meanwhile: %s", async (code, isOn, expected) => {
  const agent = loadingAgent(isOn);
  const known = Object.create(agent.tenancy, { isKnown: { value: true }, confirm: { value: agent.view.atLeast } });
  const client = { ...agent, tenancy: known, permits: {}, view: { isPartial: true }, access: { isEnabled: true } };
  const handle = async ({ hasTenants }) => (hasTenants ? 'written' : Promise.reject({ code }));
  expect(await tenancy(client, handle)(operationOf({ atAgent: 'proposal' })).catch((error) => error.code)).toBe(
    expected,
  );
});

const PROPOSAL = { atAgent: 'proposal' };
const REGISTRATION = { reach: { answeredBy: 'agent', tenancy: 'namespace' } };
const [catchesUp, lags] = [true, false];

test.each([
  ['a proposal has its tenant', 'allow', PROPOSAL, { tenant: SHOP }, catchesUp, 'shop'],
  ['a registration has its tenant', 'allow', REGISTRATION, { tenant: SHOP }, catchesUp, 'shop'],
  ['a server takes a proposal if the agent stays behind', 'allow', PROPOSAL, { tenant: SHOP }, lags, TO_SERVER],
  ['a server takes it if the token is not resolved', 'allow', PROPOSAL, { isTenantUnknown: true }, lags, TO_SERVER],
  ['the agent proposes it for a token without a tenant', 'allow', PROPOSAL, {}, lags, 'default'],
  ['a default of deny spares the question', 'deny', PROPOSAL, { tenant: SHOP }, catchesUp, 'default'],
])(
  'at a client agent that has not learned of tenants, %s',
  async (_, defaultPolicy, request, grant, isInTime, expected) => {
    const agent = loadingAgent(true);
    const known = Object.create(agent.tenancy, { isKnown: { value: true } });
    const client = { ...agent, tenancy: known, view: { isPartial: true }, access: { isEnabled: true, defaultPolicy } };
    const resolve = () => (isInTime ? agent.view.atLeast(9) : later()).then(() => ({ ...UNLIMITED_GRANT, ...grant }));
    const handle = ({ hasTenants, caller }) => (hasTenants ? caller.tenant.namespace : 'default');
    expect(await tenancy(client, tokenTenant(client, handle))(operationOf(request, resolve))).toBe(expected);
  },
);
