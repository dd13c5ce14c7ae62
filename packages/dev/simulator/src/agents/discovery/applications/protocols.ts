import type * as Http from 'node:http';
import type * as Http2 from 'node:http2';
import { text } from 'node:stream/consumers';
import type { Host } from '../host';
import { statusOf, type Condition } from './health';

/** One kind of check whose target sees each probe. */
export interface Protocol {
  /** The check knows only passing and critical. */
  readonly lacksWarning?: boolean;
  definition(address: string, port: number): object;
  /** Responds to each probe with the condition that `probed` returns. */
  serve(host: Host, port: number, probed: (prober?: string) => Condition): { close(): unknown };
}

const EXIT_CODES = { passing: 0, warning: 1, critical: 2 } as const;
const [SERVING, NOT_SERVING] = [1, 2];

interface HttpVariant {
  readonly fields?: object;
  readonly path?: string;
  readonly passingCode?: number;
  /** Any other request gets 400, and does not count as a probe. */
  readonly expects?: string;
}

const httpWith = ({ fields, path = '/', passingCode = 200, expects = 'GET' }: HttpVariant): Protocol => ({
  definition: (address, port) => ({ HTTP: `http://${address}:${port}${path}`, ExpectedBody: 'UP', ...fields }),
  serve(host, port, probed) {
    const codes = { works: passingCode, lies: passingCode, struggles: 429, fails: 503 };
    let hangs = 0;
    const respond = async (request: Http.IncomingMessage, response: Http.ServerResponse): Promise<unknown> => {
      const { url, method, headers, socket } = request;
      const body = await text(request).catch(() => '');
      if (url !== '/') return response.writeHead(307, { location: '/' }).end();
      if (`${method}${headers.authorization ?? ''}${body}` !== expects) return response.writeHead(400).end();
      const condition = probed(socket.remoteAddress);
      if (condition === 'dead') return socket.destroy();
      // It hangs before its response, or in the middle of it.
      if (condition === 'hangs') return hangs++ % 2 === 0 || response.writeHead(passingCode).write('U');
      return response.writeHead(codes[condition]).end(condition === 'lies' ? 'DOWN' : 'UP');
    };
    const server = host.require<typeof Http>('node:http').createServer({});
    return server.on('request', (request, response) => void respond(request, response)).listen({ port });
  },
});

export const HTTP = httpWith({});

/** The method, the header and the body must survive a redirect. */
export const CUSTOM_HTTP = httpWith({
  fields: { Method: 'POST', Header: { Authorization: ['key'] }, Body: 'ping', ExpectedStatus: '401' },
  ...{ path: '/moved', passingCode: 401, expects: 'POSTkeyping' },
});

export const GRPC: Protocol = {
  lacksWarning: true,
  definition: (address, port) => ({ GRPC: `${address}:${port}/shop.Tool` }),
  serve(host, port, probed) {
    const respond = (stream: Http2.ServerHttp2Stream): void => {
      const condition = probed(stream.session?.socket.remoteAddress);
      stream.on('error', () => undefined).resume();
      if (condition === 'hangs') return;
      stream.respond({ 'content-type': 'application/grpc' }, { waitForTrailers: true });
      stream.once('wantTrailers', () => stream.sendTrailers({ 'grpc-status': condition === 'dead' ? 14 : 0 }));
      stream.end(Buffer.of(0, 0, 0, 0, 2, 8, condition === 'works' ? SERVING : NOT_SERVING));
    };
    return host.require<typeof Http2>('node:http2').createServer({}).on('stream', respond).listen({ port });
  },
};

export const SCRIPT: Protocol = {
  definition: (_address, port) => ({ Args: [`check-${port}`] }),
  serve: (host, port, probed) =>
    host.agentMachines!.install(`check-${port}`, () => {
      const condition = probed();
      return condition === 'hangs' ? undefined : EXIT_CODES[statusOf(condition)];
    }),
};

export const DOCKER: Protocol = {
  ...SCRIPT,
  definition: (address, port) => ({ ...SCRIPT.definition(address, port), DockerContainerID: 'tool' }),
};
