import type { AuditSink } from '@tribune/catalog-api';
import type { CompositionInput } from '../composition/composition';
import type { AgentCalls } from '../channel/process-calls';

type OfProcess =
  | 'order'
  | 'cutOff'
  | 'connections'
  | 'spent'
  | 'takeServerRequest'
  | 'followLog'
  | 'unfollowLog'
  | 'logged';

/** What the processes of an agent can ask of it. */
export function agentCalls(
  { control, ownControl, ports, security }: CompositionInput,
  audit: AuditSink | undefined,
  ofProcess: Pick<AgentCalls, OfProcess>,
): Omit<AgentCalls, 'started' | 'failed'> {
  const { telemetry, metrics } = ports;
  return {
    ...ofProcess,
    reload: () => control.reload(),
    leave: () => control.leave(),
    setToken: (name, secret) => control.setToken(name, secret),
    components: () => control.components!(),
    reloadHere: () => ownControl.reload(),
    setTokenHere: (name, secret) => ownControl.setToken(name, secret),
    useIssued: (issued) => security.useIssued(issued),
    readings: (names) => metrics.read(names),
    metricsHere: (names) => ownControl.metrics(names),
    interval: () => telemetry.interval(),
    telemetry: () => telemetry.expose(),
    audit: (line) => audit?.write(line),
  };
}
