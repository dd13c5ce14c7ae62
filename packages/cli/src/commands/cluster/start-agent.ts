import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { FOUNDING_FILE } from '@tribune/model';
import { foregroundClock, joinHostPort, sleep, timeoutSignal } from '@tribune/platform';
import { CommandError } from '../../errors/command-error';
import type { Terminal } from '../../terminal/terminal';
import { PACKAGED, type Machine } from './machine';

const UNIT = 'tribune.service';
const WAIT_MS = 120_000;
const POLL_MS = 200;
const SEE_LOG = 'Read "journalctl -u tribune", and repeat this command to continue.';

const systemctl = (...args: readonly string[]) => spawnSync('systemctl', [...args, UNIT], { encoding: 'utf8' });

/** The packages' unit reads only their directory. */
const hasUnit = ({ configDir }: Machine): boolean =>
  configDir === PACKAGED.configDir && existsSync('/run/systemd/system') && systemctl('cat').status === 0;

/** Starts the agent under systemd and waits until it has a leader. Elsewhere it prints the command that starts it. */
export async function startAgent(
  machine: Machine,
  terminal: Terminal,
  verb: 'start' | 'restart' = 'start',
): Promise<void> {
  if (!hasUnit(machine)) {
    const action = verb === 'start' ? 'Start' : 'Restart';
    const line = `tribune agent -config-dir=${machine.configDir}`;
    return terminal.print(`${action} the agent as the user who owns ${machine.dataDir}:\n\n    ${line}`);
  }
  for (const action of ['enable', verb]) {
    const { status, stderr } = systemctl(action);
    if (status !== 0) throw new CommandError(`"systemctl ${action} tribune" has failed: ${stderr.trim()}\n${SEE_LOG}`);
  }
  const untilMs = foregroundClock.monotonicMs() + WAIT_MS;
  const [http] = machine.load().http.filter((address) => 'host' in address);
  const isFounding = (): boolean => existsSync(join(machine.dataDir, FOUNDING_FILE));
  while (isFounding() || (http && !(await hasLeader(joinHostPort(http.host, http.port))))) {
    if (foregroundClock.monotonicMs() > untilMs) throw new CommandError(`The agent is not ready yet. ${SEE_LOG}`);
    await sleep(foregroundClock, POLL_MS);
  }
  terminal.print('The agent is running, and starts with this machine.');
}

async function hasLeader(address: string): Promise<boolean> {
  try {
    const response = await fetch(`http://${address}/v1/status/leader`, { signal: timeoutSignal(10_000) });
    return (await response.text()).trim() !== '""' && response.ok;
  } catch {
    return false;
  }
}
