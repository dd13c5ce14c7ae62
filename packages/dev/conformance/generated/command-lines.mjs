// Valid arguments and flag values for the commands that both programs have, and the objects that they name.
import { randomUUID } from 'node:crypto';
import { JWT_CONFIG } from './objects.mjs';

const MANAGEMENT_POLICY = '00000000-0000-0000-0000-000000000001';

export const FILES = {
  'entry.json': { Kind: 'service-defaults', Name: 'web', Protocol: 'http' },
  'template.json': { TemplatedPolicy: { 'builtin/service': [{ Name: 'api' }] } },
};

/** These commands run until they are stopped, reach other machines, change the agent itself, or produce files or random output. */
export const LEFT_OUT =
  /^(agent|acl bootstrap|connect (ca|envoy|proxy|redirect)|debug|exec|force-leave|join|keyring|lock|log|monitor|operator raft|peering (establish|delete)|snapshot|tls|troubleshoot|validate|version)/;

/** What a command needs besides the flags under test. `$NAME` stands for a value of {@link prepare}. */
export const ARGUMENTS = [
  [/^acl auth-method create/, '-name=$NEW -type=jwt -config=$CONFIG'],
  [/^acl auth-method (read|update|delete)/, '-name=$NAME'],
  [/^acl binding-rule create/, '-method=$NAME -bind-name=web'],
  [/^acl policy create/, '-name=$NEW -rules=operator="read"'],
  [/^acl role create/, '-name=$NEW -service-identity=web'],
  [/^acl token create/, '-service-identity=web'],
  [/^acl token (clone|read|update|delete)/, '-accessor-id=$ID'],
  [/^acl templated-policy (preview|read)/, '-name=builtin/dns'],
  [/^acl .* (read|update|delete)/, '-id=$ID'],
  [/^config (delete|read)/, '-kind=service-defaults -name=web'],
  [/^config list/, '-kind=service-defaults'],
  [/^config write/, 'entry.json'],
  [/^connect expose/, '-ingress-gateway=$NEW -service=$NAME -port=80'],
  [/^(event|peering (generate-token|read|exported)|services register)/, '-name=$NAME'],
  [/^intention create/, 'web $NAME'],
  [/^(intention match|kv (get|delete))/, '$NAME'],
  [/^kv put/, '$NAME dGV4dA=='],
  [/^rtt/, 'CONF-NODE.dc1'],
  [/^services export$/, '-name=$NAME -consumer-peers=east'],
];

/** The value of a flag, by the end of `COMMAND -FLAG`. The first match counts. */
export const VALUES = [
  [/(policy-id)$/, MANAGEMENT_POLICY],
  [/role-id$/, '$ROLE'],
  [/acl .*-id$/, '$ID'],
  [/-(accessor|secret)$/, '$UUID'],
  [/create -name$/, '$NEW'],
  [/(templated-policy|templated-policy \w+ -name)$/, 'builtin/dns'],
  [/-file$/, 'template.json'],
  [/-filename$/, 'entry.json'],
  [/-format$/, 'json'],
  [/node-identity$/, 'host:dc1'],
  [/-var$/, 'name:api'],
  [/-(meta|bind-vars)$/, 'name=api'],
  [/-(ttl|threshold|time)$/, '5m'],
  [/-(port|flags|index|logs|quorum)$/, '7'],
  [/tagged-address$/, 'lan=127.0.0.1:80'],
  [/-address$/, '127.0.0.1'],
  [/-(addresses|kubernetes-host)$/, '127.0.0.1:1'],
  [/-config$/, '$CONFIG'],
  [/-session$/, '$SESSION'],
  [/-rules$/, 'operator="write"'],
  [/-(node|near)$/, 'conf-node'],
  [/config \w+ -kind$/, 'service-defaults'],
  [/-kind$/, 'mesh-gateway'],
  [/(watch -type|bind-type)$/, 'service'],
  [/-type$/, 'jwt'],
  [/-locality$/, 'global'],
  [/-protocol$/, 'tcp'],
  [/-status$/, 'alive'],
  [/-passingonly$/, 'true'],
  [/nodes -filter$/, 'Node!=x'],
  [/-filter$/, 'Name!=x'],
  [/$/, '$NAME'],
];

/**
 * Creates new objects for one run of a command, and returns the values of the variables.
 * @param {(path: string, body?: unknown) => Promise<any>} put
 */
export async function prepare(command, put) {
  const UUID = randomUUID();
  const Name = `x${UUID.slice(0, 8)}`;
  const values = { UUID, NAME: Name, NEW: `${Name}-new`, CONFIG: JSON.stringify(JWT_CONFIG) };
  if (command.startsWith('acl')) return { ...values, ...(await prepareAccess(command.split(' ')[1], Name, put)) };
  for (const key of ['', '/db/host']) await put(`kv/${Name}${key}`, 'value');
  await put('config', FILES['entry.json']);
  await put('agent/service/register', { Name, Tags: [Name] });
  return { ...values, SESSION: (await put('session/create', {})).ID };
}

async function prepareAccess(kind, Name, put) {
  const described = { Name, Description: 'before' };
  const policy = await put('acl/policy', { ...described, Rules: 'mesh = "read"', Datacenters: ['dc1'] });
  const links = {
    Description: 'before',
    Policies: [{ Name: 'builtin/global-read-only' }],
    ServiceIdentities: [{ ServiceName: 'db' }],
    NodeIdentities: [{ NodeName: 'old', Datacenter: 'dc1' }],
    TemplatedPolicies: [{ TemplateName: 'builtin/nomad-client' }],
  };
  const role = await put('acl/role', { Name, ...links });
  const token = await put('acl/token', {
    ...links,
    Roles: [{ ID: (await put('acl/role', { Name: `${Name}-old` })).ID }],
  });
  await put('acl/auth-method', { ...described, Type: 'jwt', Config: JWT_CONFIG });
  const rule = await put('acl/binding-rule', {
    Description: 'before',
    AuthMethod: Name,
    BindType: 'role',
    BindName: 'old',
  });
  return { ROLE: role.ID, ID: { policy: policy.ID, role: role.ID, token: token.AccessorID }[kind] ?? rule.ID };
}
