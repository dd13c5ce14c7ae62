import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { idOf, put, remove, type Dice, type Write } from './write';

const pem = (name: string): string => readFileSync(join(__dirname, '../../../../../cli/test/tls', name), 'utf8');

const protocol = (dice: Dice): string => dice.pick('http', 'http', 'http', 'tcp', 'grpc');
const gateway = (dice: Dice): string => dice.name('gateway-', 2);
const serviceOrAll = (dice: Dice): string => (dice.oneIn(8) ? '*' : dice.service());
const target = (dice: Dice): object => ({ Service: dice.service(), ServiceSubset: dice.rarely(6, 'v1') });
const permissive = (dice: Dice): object => ({ MutualTLSMode: dice.rarely(6, 'permissive') });
const parents = (dice: Dice): object => ({
  Name: dice.name('route-', 2),
  Parents: [{ Kind: 'api-gateway', Name: 'edge' }],
});

const action = (dice: Dice): object =>
  dice.oneIn(3)
    ? { Permissions: [{ Action: 'allow', HTTP: { PathPrefix: dice.pick('/', '/a', '/a', 'relative') } }] }
    : { Action: dice.pick('allow', 'deny') };

const routing = (dice: Dice): object =>
  dice.pick(
    { ConnectTimeout: '5s' },
    { Redirect: target(dice) },
    { Redirect: dice.pick({ Datacenter: 'dc1' }, { Service: dice.service(), Peer: 'peer-0' }) },
    { Failover: { '*': dice.pick(target(dice), { Datacenters: ['dc1'] }, { Targets: [target(dice)] }) } },
    {
      Subsets: { v1: { Filter: dice.pick('"v1" in Service.Tags', '"v1" in Service.Tags', 'in in') } },
      DefaultSubset: dice.rarely(2, 'v1'),
    },
  );

/** The fields of an entry, by kind. Its name is that of a service, unless the fields have another. */
const KINDS: Readonly<Record<string, (dice: Dice) => object>> = {
  'service-defaults': (dice) => ({
    Protocol: protocol(dice),
    ...permissive(dice),
    Destination: dice.rarely(10, { Addresses: ['192.0.2.9'], Port: 443 }),
  }),
  'proxy-defaults': (dice) => ({ Name: 'global', Config: { protocol: protocol(dice) }, ...permissive(dice) }),
  'service-router': (dice) => ({ Routes: [{ Match: { HTTP: { PathPrefix: '/a' } }, Destination: target(dice) }] }),
  'service-splitter': (dice) => ({ Splits: [{ Weight: 40 }, { Weight: dice.pick(60, 60, 60, 61), ...target(dice) }] }),
  'service-resolver': routing,
  'service-intentions': (dice) => ({
    Name: serviceOrAll(dice),
    Sources: dice.some(2, () => ({ Name: serviceOrAll(dice), ...action(dice) })),
    JWT: dice.rarely(6, { Providers: [{ Name: 'issuer' }] }),
  }),
  'ingress-gateway': (dice) => ({
    Name: gateway(dice),
    Listeners: [{ Port: 8080, Protocol: protocol(dice), Services: [{ Name: serviceOrAll(dice) }] }],
  }),
  'terminating-gateway': (dice) => ({
    Name: gateway(dice),
    // Behind a wildcard, whether Consul releases an address depends on a table that is in none of its snapshots.
    Services: dice.some(3, () => ({ Name: dice.service() })),
  }),
  'exported-services': (dice) => ({
    Name: 'default',
    Services: [{ Name: serviceOrAll(dice), Consumers: [{ Peer: 'peer-0' }] }],
  }),
  mesh: (dice) => ({ Name: undefined, AllowEnablingPermissiveMutualTLS: dice.oneIn(2) }),
  'jwt-provider': (dice) => ({
    Name: 'issuer',
    Issuer: dice.name('issuer-', 2),
    JSONWebKeySet: { Local: { JWKS: btoa('{}') } },
  }),
  'api-gateway': (dice) => ({
    Name: 'edge',
    Listeners: [{ Name: 'main', Port: 8443, Protocol: dice.pick('http', 'tcp') }],
  }),
  'http-route': (dice) => ({ ...parents(dice), Rules: [{ Services: [{ Name: dice.service() }] }] }),
  'tcp-route': (dice) => ({ ...parents(dice), Services: [{ Name: dice.service() }] }),
  'file-system-certificate': (dice) => ({ Name: 'files', Certificate: dice.name('cert-', 2), PrivateKey: 'key' }),
  'inline-certificate': (dice) => ({
    Name: 'inline',
    Certificate: dice.pick(pem('leaf.pem'), pem('leaf.pem'), pem('ca.pem'), 'no certificate'),
    PrivateKey: pem('leaf-key.pem'),
  }),
};

/** Controllers write their status at any time, so the outcome of a check-and-set would be random. */
const HAS_STATUS = /^(api-gateway|.*-route)$/;

export function entryWrite(dice: Dice): Write {
  const Kind = dice.pick(...Object.keys(KINDS), ...Object.keys(KINDS).filter((kind) => kind.startsWith('service-')));
  const entry = { Kind, Name: dice.service(), ...KINDS[Kind]!(dice) };
  const path = `/v1/config/${Kind}/${entry.Name ?? Kind}`;
  const condition = dice.oneIn(6) && !HAS_STATUS.test(Kind) ? `?cas=${dice.index(path)}` : '';
  return dice.oneIn(2) ? remove(path + condition) : put(`/v1/config${condition}`, entry);
}

export function intentionWrite(dice: Dice): Write {
  const [SourceName, DestinationName, name] = [serviceOrAll(dice), serviceOrAll(dice), dice.name('intention-', 2)];
  const exact = `/v1/connect/intentions/exact?source=${SourceName}&destination=${DestinationName}`;
  const legacy = { SourceName, DestinationName, Action: dice.pick('allow', 'deny') };
  return dice.pick<Write[]>(
    put(exact, action(dice)),
    remove(exact),
    { method: 'POST', path: '/v1/connect/intentions', body: legacy, saves: name },
    dice.pick(put(`/v1/connect/intentions/${idOf(name)}`, legacy), remove(`/v1/connect/intentions/${idOf(name)}`)),
  );
}
