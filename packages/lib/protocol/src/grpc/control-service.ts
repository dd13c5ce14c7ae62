import type { ReadMetrics } from '../api/control';
import type { ControlProto, Implementation } from './messages';
import { unary } from './server';

/** `control.v1` over gRPC. */
export function controlService(read: ReadMetrics): Implementation<ControlProto['Control']> {
  return {
    metrics: unary(async ({ names }) => {
      const { program, readings } = await read(names.length === 0 ? undefined : names);
      return {
        program,
        readings: JSON.stringify(readings, (name, one: unknown) => (name === 'value' ? String(one) : one)),
      };
    }),
  };
}
