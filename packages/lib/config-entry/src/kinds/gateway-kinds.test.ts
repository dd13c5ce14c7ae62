import { kindNamed } from '../kinds';
import { accepted, problemOf } from '../testing/problem';

const listener = { Name: 'http', Port: 80, Protocol: 'HTTP' };
const gateway = (...Listeners: readonly object[]): Record<string, unknown> => ({
  Kind: 'api-gateway',
  Name: 'gate',
  Listeners,
});
const tls = (more: object): object => ({ ...listener, TLS: { Certificates: [{ Name: 'cert', ...more }] } });
const route = (more: object): Record<string, unknown> => ({ Kind: 'http-route', Name: 'route', ...more });
const matching = (match: object): Record<string, unknown> => route({ Rules: [{ Matches: [match] }] });

test.each([
  [gateway(listener, tls({})), 'found multiple listeners with the name "http"'],
  [
    gateway({ ...listener, Name: 'Web' }),
    'listener name "Web" is invalid, must be at least 1 character and contain only letters, numbers, or dashes',
  ],
  [gateway(listener, { ...listener, Name: 'b', Hostname: 'b' }), 'listeners "http" and "b" cannot be merged'],
  [gateway(listener, { ...listener, Name: 'b' }), undefined],
  [gateway({ ...listener, Protocol: 'tcp', Hostname: 'a' }), 'hostname specification is not supported when using TCP'],
  [
    gateway(tls({ Kind: 'mesh' })),
    `unsupported certificate kind: "mesh", must be 'file-system-certificate' or 'inline-certificate'`,
  ],
  [gateway(tls({ Name: '' })), 'certificate reference must have a name'],
  [route({ Hostnames: ['*.example'] }), 'host "*.example" must not be a wildcard'],
  [route({ Parents: [{ Name: 'a' }, { Kind: 'api-gateway', Name: 'a' }] }), 'route parents must be unique'],
  [matching({}), undefined],
  [matching({ Method: 'frob' }), 'Rule[0], Match[0], Method contains an invalid method "FROB"'],
  [
    matching({ Query: [{ Match: 'prefix', Name: 'q' }] }),
    'Rule[0], Match[0], Query[0], match type should be one of present, exact, or regex',
  ],
  [matching({ Headers: [{ Match: 'exact' }] }), 'Rule[0], Match[0], Headers[0], missing required Name field'],
  [route({ Rules: [{ Filters: { ExtAuthz: { Enabled: true } } }] }), 'Rule[0], Filters.ExtAuthz is not supported'],
  [
    route({ Rules: [{ Services: [{ Name: 'web', Filters: { ExtProc: [{ Mode: 'disabled' }] } }] }] }),
    'Rule[0], Service[0], Filters.ExtProc is not supported',
  ],
  [{ Kind: 'sameness-group', Name: 'all' }, 'sameness-groups are an enterprise-only feature'],
  [
    { Kind: 'exported-services', Name: 'default', Services: [{ Name: 'web', Consumers: [{ peer_name: '*' }] }] },
    'Services[0].Consumers[0]: exporting to all peers (wildcard) is not supported',
  ],
  [
    { Kind: 'exported-services', Name: 'default', Services: [{ Name: 'web' }] },
    'Services[0]: must have at least one consumer',
  ],
])('%j: %s', (entry, problem) => expect(problemOf(entry)).toBe(problem));

test('the empty filters that the Go client of Consul 2.0 sends in each route are accepted, and not stored', () => {
  const stored = (Filters: object): string => {
    const result = accepted(route({ Rules: [{ Filters, Services: [{ Name: 'web', Filters }] }] }));
    return typeof result === 'string' ? result : JSON.stringify(result.kind.type.print(result.entry));
  };
  expect(stored({ ExtAuthz: null, ExtProc: null })).toBe(stored({}));
  expect(stored({ ExtProc: [] })).toBe(stored({}));
  expect(stored({})).toMatch(/^\{.*"JWT":null\}/);
});

test('a client cannot change the status of a gateway', () => {
  const claimed = { Conditions: [{ Type: 'Accepted', Status: 'True' }] };
  const result = accepted({ ...gateway(listener), Status: claimed });
  if (typeof result === 'string') throw new Error(result);
  const { kind, entry } = result;
  expect(kind.replace!(entry, undefined)).toMatchObject({ Status: { Conditions: null } });
  const previous = { ...entry, Status: { Conditions: [] } };
  expect(kind.replace!(entry, previous)).toMatchObject({ Status: { Conditions: [] } });
});

test('a gateway is bound to no service until routes lead to one', () => {
  const kind = kindNamed('bound-api-gateway')!;
  expect(kind.type.print(kind.type.zero)).toMatchObject({ Listeners: null, Services: {} });
});
