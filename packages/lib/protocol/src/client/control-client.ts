import type { ProgramMetrics, ReadMetrics } from '../api/control';
import { callUnary, openClient, type ChannelSettings } from '../grpc/channel';
import type { Ask, ControlProto } from '../grpc/messages';

/** A scrape must not wait long for a piece that hangs. */
const TIMEOUT_MS = 3_000;

/** The `control.v1` client. */
export function connectControl(settings: ChannelSettings): { readonly metrics: ReadMetrics; close(): void } {
  const client = openClient('tribune.control.v1.Control', settings);
  const ask: Ask<ControlProto['Control']> = (method, request) => callUnary(client, method, request, TIMEOUT_MS);
  return {
    async metrics(names = []) {
      const { program, readings } = await ask('metrics', { names: [...names] });
      const revive = (name: string, one: unknown): unknown => (name === 'value' ? Number(one) : one);
      return { program, readings: JSON.parse(readings, revive) as ProgramMetrics['readings'] };
    },
    close: () => client.close(),
  };
}
