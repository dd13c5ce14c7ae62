// A server between the browser and the agent. It passes everything on, and adds changes to the list of services: more than an
// agent on the same machine could write in the time.
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { listed, serviceName } from './catalog.mjs';

/** As the agent sums up changes that come quickly. */
const ROWS_PER_EVENT = 100;

export async function startBusyStream(url, services) {
  let stream;
  const server = createServer((asked, answer) => {
    const isList = asked.url.startsWith('/v1/watch?topic=services');
    const headers = isList ? { ...asked.headers, 'accept-encoding': 'identity' } : asked.headers;
    const passed = request(new URL(asked.url, url), { method: asked.method, headers }, (from) => {
      answer.writeHead(from.statusCode, from.headers);
      if (isList) passEvents(from, (stream = answer));
      else from.pipe(answer);
    });
    passed.on('error', () => answer.destroy());
    answer.on('close', () => passed.destroy());
    asked.pipe(passed);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${server.address().port}`,
    /** @param output what the list shows as the reason of its first service after the last change */
    async change(count, output) {
      for (let at = 0; at < count; at += ROWS_PER_EVENT) {
        const isLast = at + ROWS_PER_EVENT >= count;
        const text = eventOf(at, services, isLast ? output : `${output}, ${at}`);
        if (!stream.write(text)) await once(stream, 'drain');
      }
    },
    stop: () => (server.closeAllConnections(), server.close()),
  };
}

/** Whole ones, so that others fit between them. */
function passEvents(from, to) {
  let rest = '';
  from.setEncoding('utf8').on('data', (text) => {
    const parts = (rest + text).split('\n\n');
    rest = parts.pop();
    if (parts.length > 0) to.write(`${parts.join('\n\n')}\n\n`);
  });
  from.once('end', () => to.end());
}

let jobs = 0;

/** Many services have another tag, the first one is critical, and a job has taken the place of another: names that do not return. */
function eventOf(from, services, output) {
  const Rows = [listed(serviceName(0), { output }), listed(`job-${++jobs}`)];
  for (let at = 1; at < ROWS_PER_EVENT - 1; at++)
    Rows.push(listed(serviceName((from + at) % services), { tag: `${output} ${at}` }));
  const Changes = [{ Topic: 'services', Rows, Removed: [`job-${jobs - 1}`] }];
  return `event: change\ndata: ${JSON.stringify({ Revision: 0, Changes })}\n\n`;
}
