/**
 * Tenants share one state machine and send random commands. Each of them also has a machine of its own, without tenants, that gets
 * only its commands. If a tenant could change or reveal a row of another, the two machines would differ.
 */
import { sample } from 'fast-check';
import { checkIn, instanceIn } from '@tribune/model';
import { TENANCY } from '@tribune/model';
import {
  DEFAULT_TENANT,
  inPartition,
  isDefaultTenant,
  isInTenant,
  partitionPrefix,
  qualify,
  tenant,
} from '@tribune/tenancy';
import { kvKeys, kvList } from '../queries/kv';
import { harness } from '../testing';
import { command as anyCommand } from '../testing/arbitrary-commands';
import { inTenant } from './tenant-tables';

const TENANTS = [DEFAULT_TENANT, tenant('', 'a'), tenant('', 'ab'), tenant('eu', ''), tenant('eu', 'a')];
const NODES = ['n1', 'n2', 'n3'];
const FORGED = ['', '*', '\x1f', partitionPrefix('default'), '\x1feu\x1fa', qualify(tenant('', '*'), '')];

/** Session ids are unique in a cluster, so each tenant has its own. */
const sessionId = (id, place) => id.replace(/^\w(?=\w{7}-)/, String(place));
/** With the id `serfHealth`, a check of the default tenant would say that the node has an agent. */
const ofService = (check) => ({
  ...check,
  serviceId: check.serviceId || 'i1',
  checkId: check.checkId.replace('serf', ''),
});
const isAboutNode = (operation) => operation.kind === 'node' || operation.kind === 'session';

/** Keeps what a namespace can do: nodes and their own checks are shared on purpose. Some locks use the session of a neighbor. */
function withinNamespace(command, place, step) {
  const operation = (one) => {
    if (one.verb.endsWith('-tree') && step % 3 === 0) return { ...one, key: FORGED[(step / 3) % FORGED.length] };
    return 'session' in one ? { ...one, session: sessionId(one.session, step % 4 ? place : (place + 1) % 5) } : one;
  };
  const inTxn = (one) =>
    one.kind === 'kv'
      ? { ...one, operation: operation(one.operation) }
      : one.check
        ? { ...one, check: ofService(one.check) }
        : one;
  switch (command.type) {
    case 'kv':
      return { ...command, operation: operation(command.operation) };
    case 'txn':
      return { ...command, operations: command.operations.filter((one) => !isAboutNode(one)).map(inTxn) };
    case 'register':
      return {
        ...command,
        node: { ...command.node, id: '' },
        skipNodeUpdate: true,
        checks: command.checks.map(ofService),
      };
    case 'deregister':
    case 'override':
      return { ...command, serviceId: command.serviceId ?? (command.checkId ? undefined : 'i1') };
    case 'session-create': {
      // Few random checks exist and pass, so most sessions go without.
      const checks = step % 3 === 0 ? {} : { nodeChecks: null, serviceChecks: null };
      return { ...command, session: { ...command.session, ...checks, id: sessionId(command.session.id, place) } };
    }
    case 'session-destroy':
      return { ...command, id: sessionId(command.id, place) };
    default:
      return undefined;
  }
}

/** Does what the API does where a request enters. */
function stored(own, command) {
  const name = (given) => given && qualify(own, given);
  const node = (given) => inPartition(own.partition, given);
  const operation = (one) => ({ ...one, key: qualify(own, one.key) });
  const inTxn = (one) => {
    if (one.kind === 'kv') return { ...one, operation: operation(one.operation) };
    if (one.kind === 'check') return { ...one, check: checkIn(own, one.check) };
    return { ...one, node: node(one.node), service: instanceIn(own, one.service) };
  };
  const { session, service, checks } = command;
  switch (command.type) {
    case 'kv':
      return { ...command, operation: operation(command.operation) };
    case 'txn':
      return { ...command, operations: command.operations.map(inTxn) };
    case 'register':
      return {
        ...command,
        node: { ...command.node, node: node(command.node.node) },
        service: service && instanceIn(own, service),
        checks: checks.map((check) => checkIn(own, check)),
      };
    case 'session-create': {
      const serviceChecks = session.serviceChecks?.map((check) => ({ ...check, id: name(check.id) })) ?? null;
      const where = { node: node(session.node), serviceChecks, ...(!isDefaultTenant(own) && { tenant: own }) };
      return { ...command, session: { ...session, ...where } };
    }
    case 'session-destroy':
      return command;
    default:
      return {
        ...command,
        node: node(command.node),
        serviceId: name(command.serviceId),
        checkId: name(command.checkId),
      };
  }
}

/** Removes the qualifiers of this tenant only, so that a name of another one stands out. */
function localText(own, value) {
  const text = JSON.stringify(value, (field, part) =>
    field === 'tenant' ? undefined : typeof part === 'bigint' ? String(part) : part,
  );
  const qualifiers = [qualify(own, ''), inPartition(own.partition, '')].filter(Boolean);
  const written = qualifiers.flatMap((one) => [one.replaceAll('\x1f', '\\u001f'), one.replaceAll('\x1f', '\\\\x1f')]);
  return written.reduce((rest, qualifier) => rest.replaceAll(qualifier, ''), text);
}

/** Everything that lists rows. */
function listsOf(own, tables) {
  const { services, checks, sessions, kv, lockDelays } = tables;
  const nodes = NODES.map((name) => inPartition(own.partition, name));
  return [
    [...kv.rows()],
    ['', 'a/'].map((prefix) => [
      kvList(tables, qualify(own, prefix)).value,
      kvKeys(tables, qualify(own, prefix), '/').value,
    ]),
    [...services.rows(), ...services.byName(), ...services.connectFor(qualify(own, 'web'))],
    [...checks.rows(), ...checks.withStatus('critical')],
    [...sessions.rows()],
    nodes.map((node) => [services.onNode(node), checks.onNode(node), sessions.onNode(node)]),
    [...lockDelays.rows()].filter(({ key }) => isInTenant(own, key)),
  ];
}

test.each([1, 2, 3])('a tenant sees what it would see alone, whatever the others do (seed %i)', async (seed) => {
  const shared = harness();
  const alone = TENANTS.map(() => harness());
  const applyAlone = (place, command) => {
    alone[place].machine.skipTo(shared.revision - 1);
    return alone[place].apply(command);
  };
  shared.apply({ type: 'entry-set', ...TENANCY, value: '{}' });
  for (const partition of ['default', 'eu']) {
    for (const node of NODES) {
      shared.register(inPartition(partition, node));
      for (const own of alone.filter((_, place) => TENANTS[place].partition === partition)) {
        own.machine.skipTo(shared.revision - 1);
        own.register(node);
      }
    }
  }
  (await sample(anyCommand, { seed, numRuns: 600 })).forEach((given, step) => {
    const place = (step + Math.floor(step / 7)) % TENANTS.length;
    const command = withinNamespace(given, place, step);
    if (!command) return;
    const own = TENANTS[place];
    const outcome = localText(own, shared.apply(stored(own, command)));
    expect([command, outcome]).toEqual([command, localText(DEFAULT_TENANT, applyAlone(place, command))]);
    if (step % 10 !== 0) return;
    TENANTS.forEach((each, at) => {
      const seen = localText(each, listsOf(each, inTenant(shared.tables, each)));
      expect(seen).toBe(localText(DEFAULT_TENANT, listsOf(DEFAULT_TENANT, alone[at].tables)));
    });
  });
  const changed = alone.map(({ tables }) =>
    ['kv', 'services', 'sessions'].filter((name) => tables.indexes.get(name) > 0),
  );
  expect(changed.flat()).toHaveLength(3 * TENANTS.length);
});
