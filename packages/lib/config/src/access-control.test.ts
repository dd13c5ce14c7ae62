import { loadConfig, parseFlags, type AgentConfig } from './index';
import { testMachine } from './testing';
import { debugConfigOf } from './debug-config';

const load = (...hcl: string[]): AgentConfig =>
  loadConfig(parseFlags(['-data-dir=/d', ...hcl.flatMap((text) => ['-hcl', text])]), testMachine('eth0 10.1.2.3/16'));

test('everything is off by default', () => {
  expect(load('').accessControl).toMatchObject({ isEnabled: false, defaultPolicy: 'allow', tokenTtlMs: 30_000 });
});

test('the stanza of today', () => {
  const config = load(`acl { enabled = true default_policy = "deny" down_policy = "async-cache" token_ttl = "5s"
    enable_key_list_policy = true enable_token_persistence = true
    tokens { initial_management = "root" agent = "a" config_file_service_registration = "c" dns = "d" } }`);
  expect(config.accessControl).toMatchObject({
    isEnabled: true,
    defaultPolicy: 'deny',
    downPolicy: 'async-cache',
    tokenTtlMs: 5_000,
    enableKeyListPolicy: true,
    persistTokens: true,
    initialManagementToken: 'root',
    tokens: { agent: 'a', config_file_service_registration: 'c', dns: 'd', default: '' },
  });
  expect(config.warnings).toEqual([]);
});

test('older keys work with a warning each, and the present ones win in the same source', () => {
  const { accessControl, warnings } = load(`acl_datacenter = "dc1" acl_default_policy = "deny" acl_master_token = "m"
    acl_agent_master_token = "r" acl_ttl = "7s" acl_agent_token = "old" acl_replication_token = "x"
    acl { tokens { agent = "new" } }`);
  expect(accessControl).toMatchObject({
    isEnabled: true,
    defaultPolicy: 'deny',
    tokenTtlMs: 7_000,
    replicateTokens: true,
    initialManagementToken: 'm',
    tokens: { agent: 'new', agent_recovery: 'r', replication: 'x' },
  });
  expect(warnings).toHaveLength(7);
  expect(warnings).toContain(
    "The 'acl_master_token' field is deprecated. Use the 'acl.tokens.initial_management' field instead.",
  );
});

test('a later source overrules an earlier one in either form', () => {
  expect(load('acl { default_policy = "allow" }', 'acl_default_policy = "deny"').accessControl.defaultPolicy).toBe(
    'deny',
  );
});

test('secrets are in no message and not in DebugConfig', () => {
  const wrong = (hcl: string) => () => load(hcl);
  expect(wrong('acl { tokens { agent = 4711 } }')).toThrow(/^-hcl: acl.tokens.agent: expected a string$/);
  expect(wrong('auto_config { intro_token = 4711 }')).toThrow(/^-hcl: auto_config.intro_token: expected a string$/);
  expect(wrong('encrypt = "not-a-key"')).toThrow(/^(?!.*not-a-key)/);
  expect(wrong('acl { tokens { agent = s3cret } }')).toThrow(/^(?!.*s3cret).*strings need quotation marks$/);
  expect(wrong('{"acl": {"tokens": {"agent": s3cret}}}')).toThrow(/^(?!.*s3cret)/);
  const config = load(
    'acl { enabled = true tokens { initial_management = "s3cret" agent = "s3cret" dns = "s3cret" } }',
  );
  expect(JSON.stringify(debugConfigOf(config))).not.toContain('s3cret');
  expect(debugConfigOf(config)).toMatchObject({ ACLsEnabled: true, ACLTokens: { ACLAgentToken: 'hidden' } });
});
