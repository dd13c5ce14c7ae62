// How much the agent sends for the list of services.
import { get } from 'node:http';
import { createGunzip } from 'node:zlib';
import { tokens } from '../../../web-ui/test/seed/tokens.mjs';

/** Until the text that ends the answer has come. */
const bytesUntil = (address, isDone) =>
  new Promise((resolve, reject) => {
    const headers = { 'Accept-Encoding': 'gzip', 'X-Consul-Token': tokens.management };
    const request = get(address, { headers }, (response) => {
      const isPacked = response.headers['content-encoding'] === 'gzip';
      let bytes = 0;
      let text = '';
      response.on('data', (part) => (bytes += part.length));
      const done = () => {
        resolve({ bytes, isPacked });
        request.destroy();
      };
      const plain = isPacked ? response.pipe(createGunzip()) : response;
      plain.on('data', (part) => {
        text += part;
        if (isDone(text)) done();
      });
      plain.once('end', done).on('error', () => undefined);
    }).once('error', reject);
  });

const sizeText = ({ bytes, isPacked }) => `${(bytes / 1_000).toFixed(0)}${isPacked ? '' : ' (not compressed)'}`;

export async function wireBytes(url) {
  const list = await bytesUntil(`${url}/v1/watch?topic=services`, (text) => /"More":false[^\n]*\n\n/.test(text));
  const hour = await bytesUntil(`${url}/v1/health/timeline/services?span=1h`, () => false);
  return { 'services over the wire, KB': sizeText(list), 'their last hour, KB': sizeText(hour) };
}
