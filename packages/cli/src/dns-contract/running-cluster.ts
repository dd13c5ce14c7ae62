import { randomBytes } from 'node:crypto';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { RESPONSE_MS } from '@tribune/agent-client/time-limits';
import { messageOf } from '@tribune/platform/coded-error';
import { joinHostPort } from '@tribune/platform/dial-error';
import { CommandError, withContext } from '../errors/command-error';
import { PARTS } from './cases';
import { ContractCheck, type CheckOptions } from './contract-check';
import { query, type Endpoint } from './dns-query';
import type { Finding } from './report';
import { PREFIX_START, type Site } from './site';
import { TestData } from './test-data';

/** All names of runs have one length, so none is the beginning of another. */
const RUN_NAME = new RegExp(`^${PREFIX_START}[0-9a-f]{8}$`);

/** Checks a gateway of a cluster that is in use, and removes the test data however the check ends. */
export async function checkInRunningCluster(
  client: HttpClient,
  gateway: Endpoint,
  options: CheckOptions,
  log: (line: string) => void,
): Promise<readonly Finding[]> {
  const run = PREFIX_START + randomBytes(4).toString('hex');
  const site = await siteOf(client, run, options);
  const reach = (): Promise<unknown> => query(gateway, site.domain, 'SOA');
  await withContext(`Error reaching the DNS server ${joinHostPort(gateway.host, gateway.port)}`, () =>
    reach().catch(reach),
  );
  const check = new ContractCheck(gateway, site, new TestData(client, site, options.timeoutMs), options);
  const remedy = `tribune troubleshoot dns-gateway -clean-up=${run}`;
  log(`Registering test data. If this command is killed, remove it with: ${remedy}`);
  const failure = await checkParts(check).catch((error: Error) => error);
  await check.data.removeAll().catch((error: unknown) => {
    if (failure) log(messageOf(failure));
    throw new CommandError(`Error removing the test data: ${messageOf(error)}\nRemove it with: ${remedy}`);
  });
  if (failure) throw failure;
  return check.findings;
}

/** Removes the test data of an earlier run, and returns the number of its nodes. */
export async function cleanUp(client: HttpClient, run: string, options: CheckOptions): Promise<number> {
  if (!RUN_NAME.test(run)) throw new CommandError(`-clean-up needs the name of a run, such as ${PREFIX_START}0123abcd`);
  const data = new TestData(client, await siteOf(client, run, options), options.timeoutMs);
  return withContext('Error removing the test data', () => data.removeAll());
}

async function siteOf(client: HttpClient, run: string, { domain, signal }: CheckOptions): Promise<Site> {
  const limits = { signal, silenceMsMax: RESPONSE_MS };
  return withContext('Error reading the catalog', async () => {
    // This fails for an unknown token or without a leader, before anything needs to be removed.
    await client.ask('GET /v1/catalog/node/{node}', { node: run }, limits);
    const [datacenter = ''] = await client.ask('GET /v1/catalog/datacenters', {}, limits);
    return { prefix: `${run}-`, domain, datacenter };
  });
}

async function checkParts(check: ContractCheck): Promise<void> {
  for (const part of PARTS)
    if (part !== 'tenants' || check.options.required.includes(part)) await check.register(part);
    else check.skip(part, 'all', 'They create a namespace, so they need -require=tenants.');
  await check.checkAnswers();
  check.skip('core', 'readiness, outages, protection and datacenters', 'They need a cluster that this command starts.');
}
