import type { AgentConfig } from '../agent-config';
import type { DecodedAgent } from '../schema/agent-fields';
import { sizeLimitProblems } from '../size-limits';

const DNS_LABEL_MAX = 63;

/** What works and that an operator may not expect. The sentences are Consul's. */
export function warningsOf(given: DecodedAgent, { nodeName, clientHosts, datacenter }: AgentConfig): readonly string[] {
  const warnings = nameWarnings(nodeName);
  if (given.enable_script_checks && !given.acl.enabled && given.http_config.allow_write_http_from.length === 0)
    warnings.push(SCRIPT_WARNING);
  warnings.push(...serverCheckWarnings(given));
  warnings.push(...sizeLimitProblems(given.limits).map(({ key, message }) => `${key}: ${message}`));
  if (clientHosts.length === 0)
    warnings.push('client_addr is empty, client services (DNS, HTTP, gRPC) will not be listening for connections');
  if (!/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(datacenter))
    warnings.push(
      `Datacenter : ${JSON.stringify(datacenter)} will not be PKI X.509 compatible due to invalid characters. Valid characters include lowercase alphanumeric characters with dashes in between.`,
    );
  if (given.stored_answers.services.length > 0 && (given.server || !given.stored_answers.enabled))
    warnings.push(
      'stored_answers.services has no effect: only client agents with stored_answers.enabled store answers',
    );
  return [...warnings, ...bootstrapWarnings(given)];
}

function serverCheckWarnings({ server, external_checks: external, leased_checks: leased }: DecodedAgent): string[] {
  const warnings: string[] = [];
  if (!external.enabled && Object.keys(external.node_meta).length > 0)
    warnings.push('external_checks has no effect without enabled = true');
  if (!server && external.enabled) warnings.push('external_checks has no effect on a client agent');
  if (!server && !leased.enabled) warnings.push('leased_checks has no effect on a client agent');
  return warnings;
}

const QUORUM_TABLE = 'See https://developer.hashicorp.com/docs/internals/consensus.html#deployment-table';

function bootstrapWarnings({ bootstrap, bootstrap_expect: expect }: DecodedAgent): string[] {
  const alone = 'bootstrap = true: do not enable unless necessary';
  if (expect === 1) return ['BootstrapExpect is set to 1; this is the same as Bootstrap mode.', alone];
  if (expect === 0) return bootstrap ? [alone] : [];
  if (expect === 2)
    return [`bootstrap_expect = 2: A cluster with 2 servers will provide no failure tolerance. ${QUORUM_TABLE}`];
  if (expect % 2 === 1) return [];
  return [
    `bootstrap_expect is even number: A cluster with an even number of servers does not achieve optimum fault tolerance. ${QUORUM_TABLE}`,
  ];
}

const SCRIPT_WARNING =
  'using enable-script-checks without ACLs and without allow_write_http_from is DANGEROUS, use enable-local-script-checks instead, see https://www.hashicorp.com/blog/protecting-consul-from-rce-risk-in-specific-configurations/';

function nameWarnings(nodeName: string): string[] {
  const hidden = `Node name ${JSON.stringify(nodeName)} will not be discoverable via DNS due to`;
  if (/[^A-Za-z0-9-]/.test(nodeName))
    return [`${hidden} invalid characters. Valid characters include all alpha-numerics and dashes.`];
  if (nodeName.length > DNS_LABEL_MAX)
    return [`${hidden} it being too long. Valid lengths are between 1 and 63 bytes.`];
  return [];
}
