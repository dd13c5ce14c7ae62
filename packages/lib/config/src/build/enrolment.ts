import { isIP } from 'node:net';
import type { IntroTokenSettings } from '@tribune/catalog-api';
import type { PlainValue } from '@tribune/formats/hcl';
import type { TlsSettings } from '@tribune/platform';
import type { AgentConfig } from '../agent-config';
import { isObject } from '../schema/kinds';
import type { DecodedAgent } from '../schema/agent-fields';
import type { AddressReader, Report } from './addresses';

type Enrolment = Pick<AgentConfig, 'autoEncrypt' | 'autoConfig'>;

/** How client agents get their certificates from the servers. */
export function buildEnrolment(
  given: DecodedAgent,
  { internalRpc }: AgentConfig['tls'],
  reader: AddressReader,
  report: Report,
): Enrolment {
  const { auto_encrypt: encrypt, auto_config: auto } = given;
  checkAutoConfig(given, internalRpc, report);
  if (given.server && encrypt.tls) report('auto_encrypt.tls', 'auto_encrypt.tls can only be used on a client.');
  if (!given.server && encrypt.allow_tls)
    report('auto_encrypt.allow_tls', 'auto_encrypt.allow_tls can only be used on a server.');
  if (encrypt.allow_tls && !internalRpc.verifyIncoming) reader.warnings.push(SHOULD_VERIFY);
  return {
    autoEncrypt: {
      tls: encrypt.tls || auto.enabled,
      allowTls: encrypt.allow_tls,
      dnsNames: auto.enabled ? auto.dns_sans : encrypt.dns_san,
      ipAddresses: auto.enabled
        ? addressesOf('auto_config.ip_sans', auto.ip_sans, reader)
        : addressesOf('AutoEncrypt.IPSAN', encrypt.ip_san, reader),
    },
    autoConfig: {
      isEnabled: auto.enabled,
      introToken: process.env.CONSUL_INTRO_TOKEN || auto.intro_token,
      introTokenFile: auto.intro_token_file,
      serverAddresses: reader.list('auto_config.server_addresses', auto.server_addresses),
      authorization: auto.authorization.enabled ? authorizationOf(auto.authorization.static) : undefined,
    },
  };
}

function authorizationOf(given: PlainValue): IntroTokenSettings {
  const { claim_assertions: assertions, allow_reuse: _, ...method } = isObject(given) ? given : {};
  const claimAssertions = [assertions ?? []].flat().filter((one): one is string => typeof one === 'string');
  return { claimAssertions, method };
}

/** With Consul's sentences. */
function checkAutoConfig(given: DecodedAgent, internalRpc: TlsSettings, report: Report): void {
  const { auto_config: auto, auto_encrypt: encrypt, server } = given;
  if (auto.authorization.enabled) {
    const key = 'auto_config.authorization.enabled';
    if (!server) report(key, `${key} cannot be set to true for client agents`);
    if (internalRpc.certFile === '' && !given.cluster_ca)
      report(key, `${key} cannot be set without providing a TLS certificate for the server`);
  }
  if (!auto.enabled) return;
  const refuse = (problem: string): void => report('auto_config.enabled', problem);
  if (encrypt.tls) refuse('both auto_encrypt.tls and auto_config.enabled cannot be set to true.');
  if (!internalRpc.verifyOutgoing)
    refuse('auto_config.enabled cannot be set without configuring TLS for server communications');
  if (server) refuse('auto_config.enabled cannot be set to true for server agents.');
  if (!process.env.CONSUL_INTRO_TOKEN && auto.intro_token === '' && auto.intro_token_file === '')
    refuse(
      'One of auto_config.intro_token, auto_config.intro_token_file or the CONSUL_INTRO_TOKEN environment variable must be set to enable auto_config',
    );
  if (auto.server_addresses.length === 0) refuse('auto_config.enabled is set without providing a list of addresses');
}

/** Consul's sentence. */
const SHOULD_VERIFY =
  'if auto_encrypt.allow_tls is turned on, tls.internal_rpc.verify_incoming should be enabled (either explicitly or via tls.defaults.verify_incoming). It is necessary to turn it off during a migration to TLS, but it should definitely be turned on afterwards.';

function addressesOf(name: string, given: readonly string[], reader: AddressReader): readonly string[] {
  const wrong = given.filter((one) => isIP(one) === 0);
  reader.warnings.push(...wrong.map((one) => `Cannot parse ip ${JSON.stringify(one)} from ${name}`));
  return given.filter((one) => isIP(one) !== 0);
}
