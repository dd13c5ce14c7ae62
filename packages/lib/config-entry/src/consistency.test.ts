import { inconsistency } from './consistency';
import type { Entry } from './kind';
import { kindNamed } from './kinds';
import { entriesOf } from './testing/entries';

type Given = { readonly Kind: string; readonly Name: string } & Readonly<Record<string, unknown>>;

const http = (Name: string): Given => ({ Kind: 'service-defaults', Name, Protocol: 'http' });
const token = { JWT: { Providers: [{ Name: 'okta' }] } };
const listener = (Protocol: string) => ({ Port: 1, Protocol, Services: [{ Name: 'web' }] });
const PERMISSIONS = { Sources: [{ Name: 'a', Permissions: [{ Action: 'allow', HTTP: { PathPrefix: '/' } }] }] };

/** Writes the last of `given` in place of an earlier one with its kind and name, or deletes `deleted`. */
function problemOf(given: readonly Given[], deleted?: Given) {
  const { Kind: kind, Name: name } = deleted ?? given.at(-1)!;
  const earlier = deleted ? [...given, deleted] : given.slice(0, -1);
  const others = earlier.filter((one) => one.Kind !== kind || one.Name !== name);
  const entries = entriesOf(...others, ...(deleted ? [] : given.slice(-1)));
  const [previous, entry] = [entriesOf(...earlier), entries].map((some) => some.get(kindNamed(kind)!, name) as Entry);
  return inconsistency({ kind, name, entry }, previous, entries);
}

test.each<[string, readonly Given[], string | undefined]>([
  [
    'permissive TLS while the mesh forbids it',
    [{ Kind: 'service-defaults', Name: 'web', MutualTLSMode: 'permissive' }],
    'cannot set MutualTLSMode=permissive because AllowEnablingPermissiveMutualTLS=false in the mesh config entry',
  ],
  [
    'permissive TLS where the mesh allows it',
    [
      { Kind: 'mesh', AllowEnablingPermissiveMutualTLS: true } as unknown as Given,
      { Kind: 'service-defaults', Name: 'web', MutualTLSMode: 'permissive' },
    ],
    undefined,
  ],
  [
    'two gateways with one name',
    [
      { Kind: 'ingress-gateway', Name: 'edge' },
      { Kind: 'terminating-gateway', Name: 'edge' },
    ],
    'cannot create a "terminating-gateway" config entry with name "edge", a "ingress-gateway" config entry with that name already exists',
  ],
  [
    'an intention that needs a token of an unknown provider',
    [{ Kind: 'service-intentions', Name: 'web', ...token, Sources: [{ Name: 'a', Action: 'allow' }] }],
    '1 error occurred:\n\t* Referenced JWT Provider does not exist. Provider Name: okta\n\n',
  ],
  [
    'a protocol that breaks the splitter of another service',
    [
      http('web'),
      { Kind: 'service-splitter', Name: 'web', Splits: [{ Weight: 50 }, { Weight: 50, Service: 'api' }] },
      http('api'),
      { Kind: 'service-defaults', Name: 'api', Protocol: 'tcp' },
    ],
    'discovery chain "web" uses inconsistent protocols; service "api" has "tcp" which is not "http"',
  ],
  [
    'a listener for another protocol',
    [http('web'), { Kind: 'ingress-gateway', Name: 'edge', Listeners: [listener('grpc')] }],
    'service "web" has protocol "http", which does not match defined listener protocol "grpc"',
  ],
  ['a TCP listener', [http('web'), { Kind: 'ingress-gateway', Name: 'edge', Listeners: [listener('tcp')] }], undefined],
  [
    'permissions for a service that does not speak HTTP',
    [{ Kind: 'service-intentions', Name: 'db', ...PERMISSIONS }],
    'service "db" has protocol "tcp", which is incompatible with L7 intentions permissions',
  ],
  [
    'a protocol that the permissions of the service, in another spelling, do not fit',
    [http('db'), { Kind: 'service-intentions', Name: 'DB', ...PERMISSIONS }, { ...http('db'), Protocol: 'tcp' }],
    'service "DB" has protocol "tcp", which is incompatible with L7 intentions permissions',
  ],
  [
    'a protocol for all proxies that some permissions do not fit',
    [
      { Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' } },
      { Kind: 'service-intentions', Name: 'db', ...PERMISSIONS },
      { Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'tcp' } },
    ],
    'service "db" has protocol "tcp", which is incompatible with L7 intentions permissions',
  ],
])('%s', (_, given, problem) => {
  expect(problemOf(given)).toBe(problem);
});

test('an entry that others need cannot be deleted', () => {
  const intention = { Kind: 'service-intentions', Name: 'web', ...token, Sources: [{ Name: 'a', Action: 'allow' }] };
  expect(problemOf([intention], { Kind: 'jwt-provider', Name: 'okta' })).toBe(
    'cannot delete jwt provider config entry referenced by an intention. Provider name: okta, intention name: web',
  );
  const split = { Kind: 'service-splitter', Name: 'web', Splits: [{ Weight: 100, ServiceSubset: 'v1' }] };
  expect(problemOf([http('web'), split], { Kind: 'service-resolver', Name: 'web', Subsets: { v1: {} } })).toBe(
    'service "web" does not have a subset named "v1"',
  );
});
