import { status } from '@grpc/grpc-js';
import type { ControlApi, PieceControl } from '../api/control';
import { AGENT_TOKENS } from '../api/agent-tokens';
import type { ControlProto, Implementation } from './messages';
import { RpcError, unary } from './server';

/** `control.v1` over gRPC. */
export function controlService(api: ControlApi & Partial<PieceControl>): Implementation<ControlProto['Control']> {
  return {
    reload: unary(async () => ({ problems: await api.reload() })),
    leave: unary(async () => {
      await api.leave();
      return {};
    }),
    metrics: unary(async ({ names }) => {
      if (!api.metrics) throw new RpcError(status.UNIMPLEMENTED, 'this program does not share its metrics');
      const { program, readings } = await api.metrics(names.length === 0 ? undefined : names);
      return {
        program,
        readings: JSON.stringify(readings, (name, one: unknown) => (name === 'value' ? String(one) : one)),
      };
    }),
    setToken: unary(async ({ name: given, secret }) => {
      const name = AGENT_TOKENS.find((known) => known === given);
      if (!name) throw new RpcError(status.INVALID_ARGUMENT, 'name: unknown token');
      await api.setToken(name, secret);
      return {};
    }),
  };
}
