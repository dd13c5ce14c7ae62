import type { AgentConfig, PieceName } from '@tribune/config';
import type * as DnsGateway from '@tribune/dns-gateway';
import type * as HealthRunner from '@tribune/health-runner';
import type * as DnsOptions from '../options/dns-options';
import type * as HealthOptions from '../options/health-options';
import type { AgentIdentity } from '../options/identity';

export interface ConfigChange {
  readonly former: AgentConfig;
  readonly next: AgentConfig;
}

/**
 * Checks a reload in place of a component that is away, which would otherwise find a mistake after the others have changed. The
 * modules are loaded late, because few processes ever need them.
 */
export function standInRefusals(kind: PieceName, change: ConfigChange, identity: AgentIdentity): readonly string[] {
  const problems =
    kind === 'health-runner' ? ofDefinitions(change, identity) : kind === 'dns-gateway' ? ofDns(change) : [];
  return problems.map((problem) => `${kind} (checked while it is away): ${problem}`);
}

/** Only the runner knows the services of applications, so a new check for one of them must wait for its return. */
function ofDefinitions({ former, next }: ConfigChange, identity: AgentIdentity): readonly string[] {
  const { mistakesInFiles } = require('@tribune/health-runner') as typeof HealthRunner;
  const { healthOptionsOf } = require('../options/health-options') as typeof HealthOptions;
  return mistakesInFiles(healthOptionsOf(next, identity), former);
}

function ofDns({ former, next }: ConfigChange): readonly string[] {
  const { validateDnsSettings } = require('@tribune/dns-gateway') as typeof DnsGateway;
  const { dnsSettingsOf } = require('../options/dns-options') as typeof DnsOptions;
  const known = validateDnsSettings(dnsSettingsOf(former));
  return validateDnsSettings(dnsSettingsOf(next)).filter((problem) => !known.includes(problem));
}
