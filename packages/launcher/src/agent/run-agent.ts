import { loadConfig, parseFlags, type AgentConfig, type Flags } from '@tribune/config';
import { receiveConfig, type ReceivedConfig } from '@tribune/enrolment/agent';
import type { AclMode } from '@tribune/model';
import { every, foregroundClock, systemClock, systemRandom } from '@tribune/platform';
import { withAclMode } from '../access/cluster-acl-mode';
import { withPeeringPort } from '../host/peering-port';
import { reportFailedStart } from './failed-start';
import { openLog } from '../host/log-output';
import { protectConfiguration } from '../host/private-paths';
import { awaitServers, SystemdSockets, systemdWatchdog } from '../host/systemd';
import { Run, type FormerRun, type StartedUp } from './run';

/**
 * An agent that cannot start in `default` within this time tries its own partition again. The token of a partition gets no
 * certificate for `default`, and tenancy may have been enabled meanwhile.
 */
const DEFAULT_START_TIMEOUT_MS = 15_000;

/**
 * `tribune agent`: runs until a signal, a leave or a fatal error; resolves with the exit code. `startedUp` is called once
 * everything is loaded and runs.
 */
export async function runAgent(argv: readonly string[], startedUp: StartedUp = () => undefined): Promise<number> {
  const sockets = new SystemdSockets(process.env);
  const given = parseFlags(argv);
  try {
    const exposures = protectConfiguration(given);
    const first = loadConfig(given);
    const flags = withPeeringPort(given, first);
    const config = flags === given ? first : loadConfig(flags);
    const received = config.autoConfig.isEnabled ? await fromServers(config) : undefined;
    const complete = received ? loadConfig(flags, undefined, received.settings) : config;
    let former: FormerRun | undefined;
    let aclMode: AclMode | undefined;
    for (let onStart = startedUp; ;) {
      const configured = { ...complete, warnings: [...complete.warnings, ...exposures] };
      const run = new Run(flags, withAclMode(configured, aclMode), received, former);
      const code = await run.untilStopped(sockets, onStart);
      if (run.hasStarted) onStart = () => undefined;
      former = run.asFormer;
      aclMode = run.aclMode ?? aclMode;
      if (run.isOutdated) continue;
      if (run.serverWithoutTenancy === undefined) return code;
      const next = runInDefault(flags, complete.partition, run.serverWithoutTenancy, received);
      const nextCode = await next.untilStopped(sockets, onStart, DEFAULT_START_TIMEOUT_MS);
      if (!next.hasTimedOut && !next.isOutdated) return nextCode;
    }
  } catch (error) {
    reportFailedStart(given, error);
    return 1;
  } finally {
    sockets.removeFiles();
  }
}

/** The run of an agent whose partition has no effect, because tenancy is off. It joins the server that has said so. */
function runInDefault(given: Flags, partition: string, server: string, received?: ReceivedConfig): Run {
  const flags = { ...given, hcl: [...given.hcl, `partition = "default" retry_join = ${JSON.stringify([server])}`] };
  const config = loadConfig(flags, undefined, received?.settings);
  const warning =
    `partition "${partition}" has no effect while namespaces and admin partitions are disabled: this agent joins "default". ` +
    'Remove the setting, or the agent moves to that partition at its first start after they are enabled';
  return new Run(flags, { ...config, warnings: [...config.warnings, warning] }, received);
}

/** A signal ends the process: nothing has started yet. */
async function fromServers(config: AgentConfig): Promise<ReceivedConfig> {
  const logger = openLog(config.log, process.stdout).child('auto-config');
  const ports = { clock: systemClock, random: systemRandom, logger };
  // The agent's own timers do not keep the process alive.
  const alive = every(foregroundClock, 60_000, () => undefined);
  const watchdog = systemdWatchdog(process.env, systemClock, logger);
  await watchdog.start();
  const received = receiveConfig(config, ports, new AbortController().signal);
  return awaitServers(received, process.env, systemClock, logger).finally(() => {
    alive.cancel();
    return watchdog.stop();
  });
}
