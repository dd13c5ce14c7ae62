import { idOf, put, remove, type Dice, type Write } from './write';

const node = (dice: Dice): string => dice.name(dice.oneIn(12) ? 'Node-' : 'node-', 4);
const key = (dice: Dice): string => `${dice.name('tree-', 2)}/${dice.name('key-', 3)}`;
const checkId = (dice: Dice): string => dice.name('check-', 3);
const instanceId = (dice: Dice): string => dice.name('instance-', 4);
export const session = (dice: Dice): string => dice.name('session-', 3);

function instance(dice: Dice): object {
  const name = dice.service();
  const kind = dice.pick(
    { Service: name },
    { Service: name, Weights: { Passing: dice.pick(0, 3), Warning: 1 }, EnableTagOverride: true },
    { Service: name, Connect: { Native: true } },
    { Service: `${name}-proxy`, Kind: 'connect-proxy', Proxy: { DestinationServiceName: name } },
    { Service: dice.name('gateway-', 2), Kind: dice.pick('terminating-gateway', 'ingress-gateway', 'mesh-gateway') },
  );
  const Meta = dice.rarely(3, { [dice.pick('zone', 'zone', 'zone', 'not valid')]: dice.name('', 2) });
  return { ID: instanceId(dice), Port: dice.pick(80, 443), Tags: dice.rarely(2, [dice.name('v', 2)]), Meta, ...kind };
}

const check = (dice: Dice, Node: string): object => ({
  Node: dice.oneIn(20) ? node(dice) : Node,
  CheckID: checkId(dice),
  Name: 'a check',
  Status: dice.pick('passing', 'passing', 'warning', 'critical'),
  Output: dice.name('output ', 2),
  ServiceID: dice.rarely(2, instanceId(dice)),
});

const nodeFields = (dice: Dice, Node: string): object => ({
  Node,
  ID: dice.rarely(5, dice.uuid(4)),
  Address: dice.name('192.0.2.', 2),
});

export function registration(dice: Dice): Write {
  const name = node(dice);
  return put('/v1/catalog/register', {
    ...nodeFields(dice, name),
    NodeMeta: dice.rarely(4, { rack: dice.name('', 2) }),
    SkipNodeUpdate: dice.oneIn(3),
    Service: dice.oneIn(4) ? undefined : instance(dice),
    Checks: dice.rarely(
      2,
      dice.some(2, () => check(dice, name)),
    ),
  });
}

export function deregistration(dice: Dice): Write {
  const [ofInstance, ofCheck] = [{ ServiceID: instanceId(dice) }, { CheckID: checkId(dice) }];
  return put('/v1/catalog/deregister', {
    Node: node(dice),
    ...(!dice.oneIn(8) && dice.pick(ofInstance, ofInstance, ofCheck)),
  });
}

export function keyWrite(dice: Dice): Write {
  const path = `/v1/kv/${key(dice)}`;
  const [holder, cas, value] = [idOf(session(dice)), dice.index(path), dice.name('value ', 3)];
  return dice.pick(
    put(`${path}?flags=${dice.name('', 2)}`, value),
    put(`${path}?cas=${cas}`, value),
    put(`${path}?acquire=${holder}`, value),
    put(`${path}?${dice.pick('acquire', 'release')}=${holder}`, value),
    remove(dice.pick(path, `${path}?cas=${cas}`, `/v1/kv/${dice.name('tree-', 2)}?recurse`)),
  );
}

/** Sessions have no lock delay, which would make the outcome of a later write depend on the time. */
export function sessionWrite(dice: Dice): Write {
  const name = session(dice);
  if (dice.oneIn(4)) return put(`/v1/session/destroy/${idOf(name)}`);
  const checks = dice.pick(
    { NodeChecks: [] },
    { NodeChecks: [] },
    { NodeChecks: [checkId(dice)] },
    { Checks: [checkId(dice)] },
  );
  return put(
    '/v1/session/create',
    { Node: node(dice), LockDelay: '0s', Behavior: dice.pick('release', 'delete'), ...checks },
    name,
  );
}

function keyOperation(dice: Dice): object {
  const Key = key(dice);
  const reads = ['get', 'get-tree', 'check-index', 'check-session', 'check-not-exists'];
  const Verb = dice.oneIn(4)
    ? dice.pick(...reads)
    : dice.pick('set', 'cas', 'lock', 'unlock', 'delete', 'delete-cas', 'delete-tree');
  return {
    KV: { Verb, Key, Value: btoa(dice.name('', 3)), Index: dice.index(`/v1/kv/${Key}`), Session: idOf(session(dice)) },
  };
}

/** Consul reports success for a check-and-set of a check that it could not write, and Tribune does not. */
function operation(dice: Dice): object {
  const [Verb, Node] = [dice.pick('set', 'set', 'set', 'cas', 'get', 'delete', 'delete-cas'), node(dice)];
  return dice.pick(
    keyOperation(dice),
    keyOperation(dice),
    { Node: { Verb, Node: { ...nodeFields(dice, Node), ModifyIndex: dice.index(`/v1/catalog/node/${Node}`) } } },
    { Service: { Verb, Node, Service: instance(dice) } },
    { Check: { Verb: Verb === 'cas' ? 'set' : Verb, Check: check(dice, Node) } },
  );
}

export const transaction = (dice: Dice): Write =>
  put(
    '/v1/txn',
    dice.some(3, () => operation(dice)),
  );

export const chosenAddress = (dice: Dice): Write =>
  put('/v1/internal/service-virtual-ip', {
    ServiceName: dice.service(),
    ManualVIPs: [...new Set(dice.some(2, () => dice.name('198.51.100.', 4)))].slice(dice.pick(0, 0, 1)),
  });
