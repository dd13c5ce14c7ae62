import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { timeoutSignal } from '@tribune/platform/clock';
import { CommandError } from '../errors/command-error';
import type { Terminal } from '../terminal/terminal';
import { CASES, PARTS } from './cases';
import { ContractCheck, loneInstance, lookUp, type CheckOptions } from './contract-check';
import { query, type Endpoint } from './dns-query';
import { freePorts } from './free-ports';
import { OTHER_DATACENTER, OTHER_FIXTURES, OWN_CASES, OWN_FIXTURES } from './own-cases';
import { Programs } from './programs';
import { LOOPBACK, Relay } from './relay';
import { hasFailure, type Finding } from './report';
import { retry } from './retry';
import { checkSilentOutage, UNASKED_FIXTURES } from './silent-outage';
import { DEFAULT_DOMAIN, PREFIX_START, type Site } from './site';
import { TestData } from './test-data';
import { SERVER_PORTS, TestServer, type ServerPorts } from './test-server';

/** A command such as `go run` compiles first. */
const START_MS = 120_000;
const PROBE_MS = 5_000;

interface Setup {
  readonly check: ContractCheck;
  readonly server: TestServer;
  readonly relay: Relay;
  readonly adminAddress: string;
}

/** Starts two temporary datacenters and the gateway's command, checks the whole contract, and stops them all. */
export async function checkInOwnCluster(
  argv: readonly string[],
  given: CheckOptions,
  terminal: Terminal,
): Promise<readonly Finding[]> {
  const [{ dns, admin }, ports, otherPorts] = await freePorts(['dns', 'admin'], SERVER_PORTS, SERVER_PORTS);
  const [programs, relay] = [new Programs(terminal.env), new Relay()];
  const options = { ...given, signal: AbortSignal.any([given.signal, programs.signal]) };
  const site: Site = { prefix: PREFIX_START, domain: options.domain, datacenter: 'dc1' };
  const [gateway, adminAddress] = [{ host: LOOPBACK, port: dns }, `${LOOPBACK}:${admin}`];
  const directory = mkdtempSync(join(tmpdir(), `tribune-${PREFIX_START}`));
  try {
    const server = new TestServer(directory, site, ports);
    const check = new ContractCheck(gateway, site, new TestData(server.client, site, options.timeoutMs), options);
    const other = await startDatacenters(server, otherPorts, programs, options);
    await register(check, new TestData(other.client, site, options.timeoutMs));
    const output = programs.start('gateway', argv, {
      ...server.credentials,
      TRIBUNE_CATALOG_ADDRESS: `${LOOPBACK}:${await relay.start()}`,
      TRIBUNE_DNS_ADDRESS: `${LOOPBACK}:${dns}`,
      TRIBUNE_ADMIN_ADDRESS: adminAddress,
      TRIBUNE_DOMAIN: site.domain,
      TRIBUNE_DATACENTER: site.datacenter,
    });
    await awaitResponse(gateway, options, output);
    await checkLifecycle({ check, server, relay, adminAddress });
    if (hasFailure(check.findings) && output()) terminal.printError(`The end of the gateway's output:\n${output()}\n`);
    return check.findings;
  } finally {
    await programs.stop();
    relay.stop();
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Returns the server of the other datacenter. */
async function startDatacenters(
  server: TestServer,
  otherPorts: ServerPorts,
  programs: Programs,
  { signal }: CheckOptions,
): Promise<TestServer> {
  const [other, patience] = [server.inDatacenter(OTHER_DATACENTER, otherPorts), { signal, timeoutMs: START_MS }];
  for (const one of [server, other]) await one.start(programs, patience);
  await server.federate(other, patience);
  return other;
}

async function register(check: ContractCheck, otherDatacenter: TestData): Promise<void> {
  for (const part of PARTS) await check.register(part);
  for (const fixture of [...OWN_FIXTURES, ...UNASKED_FIXTURES]) await check.data.create(fixture);
  for (const fixture of OTHER_FIXTURES) await otherDatacenter.create(fixture);
}

/** A gateway that ignores its domain may respond only for the default one, and the cases then show its mistake. */
async function awaitResponse(gateway: Endpoint, { domain, signal }: CheckOptions, output: () => string): Promise<void> {
  const responds = (): Promise<unknown> =>
    Promise.any([domain, DEFAULT_DOMAIN].map((name) => query(gateway, name, 'A'))).catch(() => false);
  if (!(await retry(responds, Boolean, { signal, timeoutMs: START_MS })))
    throw new CommandError(
      `The gateway does not respond at TRIBUNE_DNS_ADDRESS while the catalog is unreachable.\n${output()}`.trim(),
    );
}

async function checkLifecycle(setup: Setup): Promise<void> {
  const { check, server, relay } = setup;
  await expectNoWrongAnswers(check, 'start without a catalog');
  await expectReadiness(setup, 'not ready without a catalog', 503);
  relay.forwardTo(server.ports.grpc_tls);
  await expectReadiness(setup, 'ready with a catalog', 200);
  if (!(await check.checkAnswers())) return;
  check.findings.push(...(await Promise.all(OWN_CASES.map((one) => check.awaitAnswer(one)))));
  await checkSilentOutage(check, relay);

  relay.cut();
  await check.data.create(loneInstance('@late'));
  await check.expectNoWrongAnswer('outage', 'core', lookUp('new service', '@late'), check.options.timeoutMs);
  await expectNoWrongAnswers(check, 'outage');
  relay.forwardTo(server.ports.grpc_tls);
  await check.expectSoon(lookUp('end of an outage', '@late'));

  await server.deleteGatewayToken();
  await check.expectSoon(lookUp('deleted token', '@late', 'SERVFAIL'));
}

/** The first case of each part asks for a name that exists. */
async function expectNoWrongAnswers(check: ContractCheck, situation: string): Promise<void> {
  await Promise.all(PARTS.map((part) => check.expectNoWrongAnswer(situation, part, CASES[part][0]!)));
}

async function expectReadiness({ check, adminAddress }: Setup, title: string, expected: number): Promise<void> {
  const probe = (): Promise<number | string> => statusOf(`http://${adminAddress}/readyz`).catch(() => 'no response');
  const seen = await retry(probe, (status) => status === expected || status === 200, check.options);
  const detail = `GET /readyz: expected ${expected}, got ${seen}`;
  check.findings.push(
    seen === expected ? { part: 'core', title, result: 'pass' } : { part: 'core', title, result: 'FAIL', detail },
  );
}

async function statusOf(url: string): Promise<number> {
  const { status, body } = await fetch(url, { signal: timeoutSignal(PROBE_MS), redirect: 'manual' });
  await body?.cancel();
  return status;
}
