// Refuses a `helm rollback` that needs the steps of `helm upgrade`. It asks the servers, and has no access to the Kubernetes API.
const { once } = require('node:events');
const http = require('node:http');
const https = require('node:https');
const { json } = require('node:stream/consumers');

const TIMEOUT_MS = 10_000;

/** Resolves with undefined if the server does not respond. With a `servername`, it is asked by HTTPS. */
async function serverAt(host, servername) {
  const options = { host, path: '/v1/status/peers?stale', signal: AbortSignal.timeout(TIMEOUT_MS) };
  const request = servername ? https.get({ ...options, port: 8501, servername }) : http.get({ ...options, port: 8500 });
  const [response] = await once(request.on('error', () => {}), 'response').catch(() => []);
  if (!response) return undefined;
  const peers = await json(response).catch(() => []);
  return { peers: peers?.length, tlsStage: response.headers['x-tribune-tls-stage'] };
}

/** Pods that have never joined can go, but a server must confirm that. With no replicas at all, the servers only pause. */
function removesServers(target, installed, servers) {
  if (target.replicas === 0) return false;
  if (servers.slice(target.replicas).some(Boolean)) return true;
  const peers = Math.max(0, ...servers.map((server) => server?.peers ?? 0));
  return installed.replicas > target.replicas && (peers === 0 || peers > target.replicas);
}

/** During a rollout, some servers still have the stage before the installed one. */
function skipsTlsStage(target, installed, servers) {
  if (installed.replicas === 0 || (installed.replicas === 1 && !installed.hasClients)) return false;
  return [installed, ...servers].some((one) => Math.abs((one?.tlsStage ?? target.tlsStage) - target.tlsStage) > 1);
}

/** Returns what is wrong with a rollback, if anything is. `servers` are in the order of their pods. */
function objectionTo(target, installed, servers) {
  if (removesServers(target, installed, servers)) return `lower server.replicas to ${target.replicas} before the other servers have left`;
  if (skipsTlsStage(target, installed, servers)) return `skip a stage of TLS on the way to stage ${target.tlsStage}`;
  return undefined;
}

/** Earlier charts do not record what is installed. */
async function main({ RELEASE, NAMESPACE, TARGET, INSTALLED = TARGET, SERVERS = `${RELEASE}-server`, TLS_SERVER_NAME }) {
  const [target, installed] = [JSON.parse(TARGET), JSON.parse(INSTALLED)];
  // One more name finds the pods of `kubectl scale`.
  const length = Math.max(installed.replicas, target.replicas + 1);
  const servers = await Promise.all(Array.from({ length }, (_, index) => serverAt(`${SERVERS}-${index}.${SERVERS}`, TLS_SERVER_NAME)));
  const objection = objectionTo(target, installed, servers);
  if (!objection) process.exit(0);
  console.error(`This rollback would ${objection}, which can end the quorum. Nothing was changed.
Remove Helm's record of this attempt, and make that change with \`helm upgrade\`, which names the steps:
  kubectl -n ${NAMESPACE} delete secret -l owner=helm,name=${RELEASE},status=pending-rollback`);
  process.exit(1);
}

exports.objectionTo = objectionTo;
