import { Server } from '@grpc/grpc-js';
import {
  allowCancellations,
  CANCELLATIONS_OF_CLIENTS,
  limitHandshakes,
  widenConnections,
  widenStreams,
} from './http2-sessions';

test("without grpc-js's private fields a server stays as it is, with one warning for each", () => {
  const warnings = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  const tune = (server) => {
    allowCancellations(server, CANCELLATIONS_OF_CLIENTS);
    for (const change of [widenStreams, limitHandshakes, widenConnections]) change(server, 100);
    return server;
  };
  try {
    tune(new Server());
    expect(warnings).not.toHaveBeenCalled();
    expect(tune({})).toEqual({});
    expect(warnings).toHaveBeenCalledTimes(2);
  } finally {
    warnings.mockRestore();
  }
});
