import type { PieceControl, ProgramMetrics } from '../api/control';
import { callUnary, openClient, type ChannelSettings } from '../grpc/channel';
import type { Ask, ControlProto } from '../grpc/messages';

/** A leaving server transfers leadership and waits until the others have removed it. */
const TIMEOUT_MS = 30_000;
/** A scrape must not wait long for a piece that hangs. */
const METRICS_TIMEOUT_MS = 3_000;

/** The `control.v1` client. */
export function connectControl(settings: ChannelSettings): PieceControl & { close(): void } {
  const client = openClient('tribune.control.v1.Control', settings);
  const ask: Ask<ControlProto['Control']> = (method, request) => callUnary(client, method, request, TIMEOUT_MS);
  return {
    reload: async () => (await ask('reload', {})).problems,
    leave: async () => void (await ask('leave', {})),
    setToken: async (name, secret) => void (await ask('setToken', { name, secret })),
    async metrics(names = []) {
      const askBriefly: typeof ask = (method, request) => callUnary(client, method, request, METRICS_TIMEOUT_MS);
      const { program, readings } = await askBriefly('metrics', { names: [...names] });
      const revive = (name: string, one: unknown): unknown => (name === 'value' ? Number(one) : one);
      return { program, readings: JSON.parse(readings, revive) as ProgramMetrics['readings'] };
    },
    close: () => client.close(),
  };
}
