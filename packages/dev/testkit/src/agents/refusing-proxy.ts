import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';

export type ProxyVariables = Readonly<Record<string, string>>;

let shared: Promise<ProxyVariables> | undefined;

/** Returns the environment of a company's machine. Its proxy is a mock on loopback, which refuses every request. */
export const proxyVariables = (): Promise<ProxyVariables> => (shared ??= startProxy());

async function startProxy(): Promise<ProxyVariables> {
  const server = createServer((socket) => {
    socket.unref().on('error', () => undefined);
    socket.resume().end('HTTP/1.1 403 Refused by the test proxy\r\nContent-Length: 0\r\n\r\n');
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    http_proxy: url,
    https_proxy: url,
    grpc_proxy: url,
    HTTP_PROXY: url,
    HTTPS_PROXY: url,
    // HTTP checks obey the proxy, and must reach the tests' addresses. grpc-js reads only the lower-case variables.
    NO_PROXY: '0.0.0.0/0,::/0',
    no_proxy: '',
    no_grpc_proxy: '',
  };
}
