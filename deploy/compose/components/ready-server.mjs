// Prints the address of the first server of components.yaml that is ready. If none is, or if TRIBUNE_HTTP_ADDR
// was changed, it prints that variable.

const SERVERS = ['catalog-api-1', 'catalog-api-2', 'catalog-api-3'];
const TIMEOUT_MS = 3_000;

/** @type {(host: string) => string} */
const addressOf = (host) => `https://${host}:8501`;

/** @type {(host: string) => Promise<boolean>} */
const isReady = (host) =>
  fetch(`http://${host}:8505/readyz`, { signal: AbortSignal.timeout(TIMEOUT_MS) }).then(
    ({ ok }) => ok,
    () => false,
  );

/** @type {(given: string) => Promise<string>} */
async function choose(given) {
  if (given !== addressOf(SERVERS[0])) return given;
  for (const host of SERVERS) if (await isReady(host)) return addressOf(host);
  return given;
}

console.log(await choose(process.env.TRIBUNE_HTTP_ADDR ?? ''));
process.exit();
