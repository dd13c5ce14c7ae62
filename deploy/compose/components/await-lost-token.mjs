// Ends when the cluster no longer knows one of the tokens that tokens.sh has created, or when the server fails.
import { globSync, readFileSync } from 'node:fs';

const WAIT_SECONDS = 120;

/** @type {(file: string) => Promise<void>} */
async function follow(file) {
  for (let index = '0'; ; ) {
    const url = `${process.env.TRIBUNE_HTTP_ADDR}/v1/acl/token/self?index=${index}&wait=${WAIT_SECONDS}s`;
    const headers = { 'X-Consul-Token': readFileSync(file, 'utf8').trim() };
    const response = await fetch(url, { headers, signal: AbortSignal.timeout(1_500 * WAIT_SECONDS) });
    const text = await response.text();
    if (!response.ok) throw new Error(`${file}: ${text}`);
    index = response.headers.get('X-Consul-Index');
  }
}

await Promise.all(globSync('/secrets/{gateway,owner-*}/*.token').map(follow)).catch(({ message }) => {
  console.log(`Checking the tokens again: ${message}`);
  process.exit();
});
