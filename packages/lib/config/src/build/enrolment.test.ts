import { parseFlags } from '../load/flags';
import { loadConfig } from '../load-config';
import type { ConfigError } from '../schema/problem';

const machine = { hostName: () => 'host-1', interfaces: () => [] };
const load = (hcl: string, received?: string) =>
  loadConfig(parseFlags(['-data-dir=/d', '-bind=127.0.0.1', '-hcl', hcl]), machine, received);
const problemsOf = (hcl: string): readonly string[] => {
  try {
    load(hcl);
  } catch (error) {
    return (error as ConfigError).detail.problems.map(({ message }) => message);
  }
  return [];
};
const TLS = 'tls { defaults { verify_outgoing = true ca_file = "ca" } }';
const ENABLED = 'enabled = true intro_token = "t" server_addresses = ["s"]';

describe('certificates and configuration from the servers', () => {
  test.each([
    ['server = true auto_encrypt { tls = true }', 'auto_encrypt.tls can only be used on a client.'],
    ['auto_encrypt { allow_tls = true }', 'auto_encrypt.allow_tls can only be used on a server.'],
    [
      `auto_config { ${ENABLED} }`,
      'auto_config.enabled cannot be set without configuring TLS for server communications',
    ],
    [
      `${TLS} auto_config { ${ENABLED} } auto_encrypt { tls = true }`,
      'both auto_encrypt.tls and auto_config.enabled cannot be set to true.',
    ],
    [
      `${TLS} auto_config { enabled = true server_addresses = ["s"] }`,
      expect.stringMatching(/^One of auto_config.intro_token/),
    ],
    [
      `${TLS} auto_config { enabled = true intro_token = "t" }`,
      'auto_config.enabled is set without providing a list of addresses',
    ],
    [
      'server = true auto_config { authorization { enabled = true } }',
      expect.stringMatching(/without providing a TLS certificate for the server$/),
    ],
  ])('refuses %s', (hcl, problem) => expect(problemsOf(hcl)).toEqual([problem]));

  test('a server that issues certificates has a certificate authority', () => {
    expect(load('server = true auto_encrypt { allow_tls = true }').certificateAuthority).toBeDefined();
  });

  test('the agent overrules what the servers gave it', () => {
    const received = JSON.stringify({ datacenter: 'east', retry_join: ['a'], encrypt_verify_incoming: false });
    const { datacenter, joinLan, gossip } = load('datacenter = "west"', received);
    expect([datacenter, joinLan.addresses, gossip.encryptVerifyIncoming]).toEqual(['west', ['a'], false]);
  });
});
