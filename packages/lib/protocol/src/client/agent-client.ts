import type { AgentApi, AgentOutcome } from '../api/agent';
import * as wire from '../grpc/agent-wire';
import { callUnary, openClient, type ChannelSettings } from '../grpc/channel';
import type { AgentProto, Ask, Received } from '../grpc/messages';

export type AgentClient = AgentApi & { close(): void };

/** A sync may have to wait for a leader. */
const SYNC_TIMEOUT_MS = 60_000;
/** Longer than the service lets a `Changed` call wait. */
const CHANGED_TIMEOUT_MS = 45_000;
const TIMEOUT_MS = 15_000;

/** The `agent.v1` client. The channel reconnects by itself. */
export function connectAgent(settings: ChannelSettings): AgentClient {
  const client = openClient('tribune.agent.v1.Agent', settings);
  const ask: Ask<AgentProto['Agent'], [timeoutMs?: number]> = (method, request, timeoutMs = TIMEOUT_MS) =>
    callUnary(client, method, request, timeoutMs);
  const outcome = async (answer: Promise<Received<AgentProto['OutcomeResponse']>>): Promise<AgentOutcome> =>
    wire.outcomeFromWire(await answer);
  return {
    node: async () => wire.nodeFromWire(await ask('node', {})),
    services: async (wanted) => {
      const { services } = await ask('services', { ids: idsIn(wanted) });
      return services.map(wire.localServiceFromWire);
    },
    checks: async (wanted) => (await ask('checks', { ids: idsIn(wanted) })).checks.map(wire.checkFromWire),
    changed: (version, signal) =>
      changed(
        async () => {
          const response = await ask('changed', { version }, CHANGED_TIMEOUT_MS);
          return wire.integer(response.version, 'version');
        },
        version,
        signal,
      ),
    registerService: (definition, { replaceExistingChecks, origin }) => {
      const request = { definition: wire.serviceDefinitionToWire(definition), replaceExistingChecks, origin };
      return outcome(ask('registerService', request));
    },
    deregisterService: (id, origin) => outcome(ask('deregisterService', { id, origin })),
    registerCheck: (definition, origin) =>
      outcome(ask('registerCheck', { definition: wire.checkDefinitionToWire(definition), origin })),
    deregisterCheck: (id, origin) => outcome(ask('deregisterCheck', { id, origin })),
    updateTtl: (checkId, status, output) => outcome(ask('updateTtl', { checkId, status, output })),
    nodeMaintenance: (enable, reason, { token, origin } = {}) =>
      outcome(ask('nodeMaintenance', { serviceId: undefined, enable, reason, token, origin })),
    serviceMaintenance: (serviceId, enable, reason, { token, origin } = {}) =>
      outcome(ask('serviceMaintenance', { serviceId, enable, reason, token, origin })),
    syncNow: () => outcome(ask('syncNow', {}, SYNC_TIMEOUT_MS)),
    close: () => client.close(),
  };
}

/** A function cannot be sent, so it gets everything. */
const idsIn = (wanted: unknown): string[] => (Array.isArray(wanted) ? (wanted as string[]) : []);

/** Repeats the call until the version has changed; resolves immediately when `signal` aborts. */
async function changed(ask: () => Promise<number>, version: number, signal: AbortSignal): Promise<number> {
  const aborted = new Promise<number>((resolve) => {
    if (signal.aborted) resolve(version);
    else signal.addEventListener('abort', () => resolve(version), { once: true });
  });
  for (;;) {
    const answer = ask();
    // After an abort its error is ignored.
    answer.catch(() => undefined);
    const current = await Promise.race([answer, aborted]);
    if (current > version || signal.aborted) return current;
  }
}
