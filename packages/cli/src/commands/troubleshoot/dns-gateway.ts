import type { HttpClient } from '@tribune/agent-client/http-client';
import { splitHostPort } from '@tribune/platform/dial-error';
import { PARTS, type Part } from '../../dns-contract/cases';
import type { CheckOptions } from '../../dns-contract/contract-check';
import type { Endpoint } from '../../dns-contract/dns-query';
import type * as OwnCluster from '../../dns-contract/own-cluster';
import { hasFailure, reportOf } from '../../dns-contract/report';
import type * as RunningCluster from '../../dns-contract/running-cluster';
import { DEFAULT_DOMAIN, OWN_DOMAIN } from '../../dns-contract/site';
import { CommandError, usageError } from '../../errors/command-error';
import { duration, text } from '../../flags/flag';
import type { Terminal } from '../../terminal/terminal';
import { command, type Call } from '../command';

const TIMEOUT_MS = 30_000;

const FLAGS = {
  'dns-addr': text('The host:port of a running DNS server that answers for the cluster at -http-addr.'),
  domain: text(
    `The domain that the gateway serves. Defaults to ${DEFAULT_DOMAIN}, or to ${OWN_DOMAIN} with a command.`,
  ),
  require: text(
    `The optional parts that the gateway must implement, separated by commas, or "all". They are ${PARTS.slice(1).join(', ')}.`,
  ),
  timeout: duration('How long the gateway may take to show a change. Defaults to 30s.'),
  'clean-up': text('Only removes the test data of the run with this name, which was killed.'),
};

export const troubleshootDnsGateway = command({
  usage: 'troubleshoot dns-gateway [options] [COMMAND...]',
  about: `  Checks a DNS server against the contract of a gateway, and prints a table.
  The exit code is 2 if it breaks the contract, and 1 if it cannot be checked.

  With a command, it starts a temporary cluster with TLS and ACLs, and runs the
  command as its gateway. This also checks readiness, outages, mass failure
  protection and the names of another datacenter.

      $ tribune troubleshoot dns-gateway ./my-gateway

  With -dns-addr, it checks a gateway of a running cluster. It registers nodes,
  services and prepared queries whose names begin with "dnscheck-", and removes
  them afterwards.

      $ tribune troubleshoot dns-gateway -dns-addr=127.0.0.1:8600`,
  api: 'client',
  flags: FLAGS,
  async run(call) {
    const { flags, args, terminal } = call;
    if ([args.length, flags['dns-addr'], flags['clean-up']].filter(Boolean).length !== 1)
      throw usageError("Give either the gateway's command, -dns-addr or -clean-up.");
    const timeoutMs = flags.timeout === undefined ? TIMEOUT_MS : flags.timeout / 1e6;
    if (timeoutMs <= 0) throw new CommandError('-timeout must be positive');
    const domain = domainOf(flags.domain || (args.length > 0 ? OWN_DOMAIN : DEFAULT_DOMAIN));
    const options = { timeoutMs, required: requiredParts(flags.require), domain };
    return untilInterrupted(terminal, (signal) => check(call, { ...options, signal }));
  },
});

async function check({ flags, args, terminal, client }: Call<typeof FLAGS>, options: CheckOptions): Promise<number> {
  const running = require('../../dns-contract/running-cluster') as typeof RunningCluster;
  const own = (): typeof OwnCluster => require('../../dns-contract/own-cluster') as typeof OwnCluster;
  if (flags['clean-up'] !== '') {
    const count = await running.cleanUp(inDefaultNamespace(client()), flags['clean-up'], options);
    terminal.print(
      count > 0 ? `Removed ${count} nodes with their test data.` : 'The token can see no node of this run.',
    );
    return 0;
  }
  const findings =
    args.length > 0
      ? await own().checkInOwnCluster(args, options, terminal)
      : await running.checkInRunningCluster(
          inDefaultNamespace(client()),
          endpointOf(flags['dns-addr']),
          options,
          (line) => terminal.printError(line),
        );
  terminal.print(reportOf(findings));
  return hasFailure(findings) ? 2 : 0;
}

/** DNS names without a namespace are in `default`, whichever one the environment names. */
const inDefaultNamespace = (client: HttpClient): HttpClient =>
  client.tenancy.Namespace ? client.inPartition(client.tenancy.Partition ?? '') : client;

/** Neither a signal nor a closed terminal ends the process before the work has cleaned up. */
async function untilInterrupted(terminal: Terminal, work: (signal: AbortSignal) => Promise<number>): Promise<number> {
  const controller = new AbortController();
  const interrupt = (): void => controller.abort(new CommandError('Interrupted. The test data was removed.'));
  terminal.outliveReaders();
  terminal.interrupted().addEventListener('abort', interrupt);
  process.on('SIGHUP', interrupt);
  return work(controller.signal).finally(() => process.off('SIGHUP', interrupt));
}

function requiredParts(list: string): readonly Part[] {
  const names = list.split(',').filter(Boolean);
  const unknown = names.find((name) => ![...PARTS, 'all'].includes(name));
  if (unknown) throw new CommandError(`-require: ${JSON.stringify(unknown)} is none of all, ${PARTS.join(', ')}`);
  return PARTS.filter((part) => part === 'core' || names.includes(part) || names.includes('all'));
}

function domainOf(given: string): string {
  const domain = given.toLowerCase().replace(/\.$/, '');
  if (!/^[\w-]{1,63}(\.[\w-]{1,63})*$/.test(domain))
    throw new CommandError(`-domain: ${JSON.stringify(given)} is no domain name`);
  return domain;
}

function endpointOf(address: string): Endpoint {
  const endpoint = splitHostPort(address);
  if (!endpoint) throw new CommandError(`-dns-addr: ${JSON.stringify(address)} is not host:port`);
  return endpoint;
}
