import { once } from 'node:events';
import { createServer } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { sendRequest } from './send-request';
import { acceptSloppyAnswer } from './sloppy-answers';

async function ask(pieces) {
  const server = createServer({ noDelay: true }, async (socket) => {
    await once(
      socket.on('error', () => undefined),
      'data',
    );
    for (const piece of pieces) await new Promise((sent) => socket.write(piece, sent)).then(() => nextTurn());
    socket.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    const response = await new Promise((resolve, reject) => {
      const asked = { host: '127.0.0.1', port: server.address().port, agent: false };
      acceptSloppyAnswer(sendRequest(asked, undefined, resolve)).on('error', reject);
    });
    return `${response.statusCode} ${response.headers['x-note'] ?? '-'} ${(await response.toArray()).join('')}`;
  } finally {
    server.close();
  }
}

test.each([
  ['HTTP/1.1 200 OK\r\nX-Note: a\r\nContent-Length: 4\r\n\r\nfine', '200 a fine'],
  ['HTTP/1.1 200 OK\nX-Note: a\n\nfine\n', '200 a fine\n'],
  ['HTTP/1.1 503 No\r\nX-Note: a\r\n\nfine', '503 a fine'],
  ['HTTP/1.1 200 OK\r\nContent-Length: 4\r\ncontent-length:4\r\n\r\nfine', '200 - fine'],
  ['HTTP/1.1 200 OK\r\nContent-Length: 9\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nfine\r\n0\r\n\r\n', '200 - fine'],
  ['HTTP/1.1 200 OK\r\nX-Note : a\r\n\r\nfine', '200 - fine'],
  ['HTTP/1.1 200 OK\r\nX-Note: a\r\n b: c\r\n\r\nfine', '200 a b: c fine'],
  ['HTTP/1.1 103 Early\n\nHTTP/1.0  200\n\nfine', '200 - fine'],
])('%j is read, in one piece and byte by byte', async (answer, read) => {
  expect(await ask([answer])).toBe(read);
  expect(await ask([...answer])).toBe(read);
});

test.each([
  'HTTP/1.1 200 OK\r\nContent-Length: 4\r\nContent-Length: 5\r\n\r\nfine',
  'SSH-2.0-x\r\n',
  'HTTP/1.1 200 OK\nno colon\n\n',
])('%j is refused, as by Go', (answer) =>
  expect(ask([answer])).rejects.toMatchObject({ code: expect.stringMatching(/^HPE_/) }),
);
