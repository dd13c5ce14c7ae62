import { generateKeyPairSync } from 'node:crypto';
import { session } from './catalog-writes';
import { idOf, put, remove, type Dice, type Write } from './write';

const TEMPLATES = [
  '${name.suffix}',
  '${match(1) == "" ? "stable" : match(1)}',
  '${1 + 2 * 3 > 6 && !false ? "a" : 1.5}',
  '${match(2 - 1)}-$${kept}',
  '${name.unknown}',
  '${upper(name.full)}',
  '${name.full + 1}',
  '${match(1)',
];

export function queryWrite(dice: Dice): Write {
  const name = dice.name('query-', 4);
  const Template = dice.rarely(2, { Type: 'name_prefix_match', Regexp: dice.pick('', '^q-(.*)$', '^q-(.*)$', '(') });
  const body = {
    Name: dice.pick(dice.name('q-', 4), dice.name('Q-', 4), '', idOf(dice.name('query-', 4))),
    Session: dice.rarely(3, idOf(session(dice))),
    Template,
    Service: { Service: dice.service(), Tags: [dice.pick(...TEMPLATES)] },
  };
  const path = `/v1/query/${idOf(name)}`;
  return dice.pick<Write[]>({ method: 'POST', path: '/v1/query', body, saves: name }, put(path, body), remove(path));
}

const { publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const JWT = {
  JWTValidationPubKeys: [publicKey.export({ type: 'spki', format: 'pem' })],
  ClaimMappings: { sub: 'name' },
};

const link = (dice: Dice, prefix: string): object =>
  dice.pick({ ID: idOf(dice.name(prefix, 3)) }, { Name: dice.name(prefix, 3) });

const privileges = (dice: Dice): object => ({
  Description: dice.name('', 2),
  Policies: dice.rarely(2, [link(dice, 'policy-')]),
  ServiceIdentities: dice.rarely(3, [{ ServiceName: dice.service() }]),
  // The catalog's writes spell their nodes in both letter cases, which rules for nodes would tell apart.
  NodeIdentities: dice.rarely(4, [{ NodeName: 'consul', Datacenter: dice.pick('dc1', 'dc1', '') }]),
  TemplatedPolicies: dice.rarely(4, [{ TemplateName: dice.pick('builtin/dns', 'builtin/dns', 'builtin/service') }]),
});

function objectWrite(dice: Dice, kind: string, body: object): Write {
  const name = dice.name(`${kind}-`, 3);
  const path = `/v1/acl/${kind}/${idOf(name)}`;
  return dice.pick(put(`/v1/acl/${kind}`, body, name), put(path, body), put(path, body), remove(path));
}

export function aclWrite(dice: Dice): Write {
  const Rules = `key_prefix "" { policy = "${dice.pick('read', 'write', 'deny', 'all')}" }`;
  const [AccessorID, method] = [dice.uuid(4), dice.name('method-', 2)];
  const token = { ...privileges(dice), Roles: dice.rarely(3, [link(dice, 'role-')]), Local: dice.oneIn(6) };
  const binding = {
    AuthMethod: method,
    BindType: dice.pick('service', 'role'),
    BindName: dice.pick('web', '${value.name}', '${value.name == "" ? "a" : "b"}', '${value.other}'),
    Selector: dice.pick('', 'value.name == web', 'value.name =='),
  };
  const authMethod = { Name: method, Type: 'jwt', Config: JWT, Description: dice.name('', 2) };
  return dice.pick(
    objectWrite(dice, 'policy', { Name: dice.name('policy-', 3), Rules }),
    objectWrite(dice, 'role', { Name: dice.name('role-', 3), ...privileges(dice) }),
    objectWrite(dice, 'binding-rule', binding),
    put('/v1/acl/token', { ...token, AccessorID }),
    dice.pick(put(`/v1/acl/token/${AccessorID}`, token), remove(`/v1/acl/token/${AccessorID}`)),
    dice.pick(
      put('/v1/acl/auth-method', authMethod),
      put(`/v1/acl/auth-method/${method}`, authMethod),
      remove(`/v1/acl/auth-method/${method}`),
    ),
  );
}

export function operatorWrite(dice: Dice): Write {
  const autopilot = '/v1/operator/autopilot/configuration';
  const settings = {
    MaxTrailingLogs: dice.pick(250, 300),
    LastContactThreshold: '200ms',
    ServerStabilizationTime: '10s',
  };
  const keys = {
    PrivateKeyType: 'ec',
    PrivateKeyBits: dice.pick(256, 384),
    RootCert: dice.rarely(4, 'no certificate'),
  };
  const Config = { LeafCertTTL: dice.pick('72h', '48h'), IntermediateCertTTL: '8760h', ...keys };
  const PeerName = dice.pick('peer-0', 'peer-1', 'not valid');
  return dice.pick<Write[]>(
    put(`${autopilot}${dice.pick('', `?cas=${dice.index(autopilot)}`)}`, settings),
    put('/v1/connect/ca/configuration', { Provider: 'consul', Config }),
    { method: 'POST', path: '/v1/peering/token', body: { PeerName, Meta: dice.rarely(2, { owner: 'a' }) } },
    remove(`/v1/peering/${dice.name('peer-', 2)}`),
  );
}

/**
 * Batches of writes that conflict. Sent at the same time, they pass the checks of Consul's endpoints and are rejected by its state
 * machine. They share no name with the other writes.
 */
export function races(round: number): readonly (readonly Write[])[] {
  const Name = `race-${round}`;
  const Policies = [{ ID: idOf(Name) }];
  const twice = (write: Write): readonly Write[] => [write, write];
  return [
    twice(put('/v1/acl/policy', { Name }, Name)),
    twice(put('/v1/acl/role', { Name })),
    twice({ method: 'POST', path: '/v1/peering/token', body: { PeerName: Name } }),
    [
      remove(`/v1/acl/policy/${idOf(Name)}`),
      put('/v1/acl/token', { Policies }),
      put('/v1/acl/role', { Name: `${Name}-b`, Policies }),
    ],
    [put('/v1/acl/auth-method', { Name, Type: 'jwt', Config: JWT })],
    [
      remove(`/v1/acl/auth-method/${Name}`),
      put('/v1/acl/binding-rule', { AuthMethod: Name, BindType: 'role', BindName: 'a' }),
    ],
  ];
}
