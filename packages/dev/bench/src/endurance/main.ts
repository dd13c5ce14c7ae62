import { once } from 'node:events';
import { createServer } from 'node:http';
import { PORTS } from '@tribune/simulator/real-agents';
import { drawMix } from '../mixes/mix';
import { teamOf } from '../mixes/population';
import { Fleet } from './fleet';
import { install } from './installation';
import { Ledger } from './ledger';
import { Machine } from './machine';
import { upgradeTo } from './operations';
import { NAMES, optionsOf } from './options';
import { Report } from './report';
import { Schedule } from './schedule';
import { Traffic } from './traffic';
import { watchUsage } from './usage';

/** Runs a cluster under load through an operator's usual work, and returns whether nothing went wrong. */
export async function main(args: string[]): Promise<boolean> {
  const { hosts, hours, seed, scale, from, to, out } = optionsOf(args);
  if (!hosts || !from || !to) throw new Error('--hosts, --from and --to are required');
  const report = new Report(out, hours * 60);
  const machines = NAMES.map((name, at) => new Machine(name, hosts[at]!, name.startsWith('server')));
  const ownAddress = await machines[0]!.run('echo "${SSH_CLIENT%% *}"');
  const fleet = new Fleet(machines, ownAddress, seed, (line) => report.addStep(line));
  await once(createServer((_request, response) => response.end()).listen(PORTS.application, ownAddress), 'listening');
  report.log('installing the cluster');
  await install(fleet, from);
  const traffic = await Traffic.prepare(fleet, drawMix(seed), scale);
  const ledger = new Ledger(fleet, report, { name: teamOf(0), token: traffic.tokens[0]! });
  // One error of a simulated application must not end a run of weeks.
  process.on('uncaughtException', (error) => report.addFinding(`the test has failed: ${error.stack}`));
  report.startClock();
  report.log(`running for ${hours} hours`);
  await Promise.race([
    new Schedule(fleet, ledger, report).run(upgradeTo(to)),
    traffic.run(report),
    ledger.run(),
    ...machines.map((machine) => watchUsage(fleet, machine, report)),
  ]);
  return report.conclude();
}
