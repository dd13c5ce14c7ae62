// Prints the requests of a profile, with their methods, paths and JSON bodies, for checks that need no agent.
import { loadScenarios } from './diff-http.mjs';

const steps = (await loadScenarios(process.argv[2] ?? 'dev')).flatMap(({ steps }) => steps);
const requests = steps.map(({ name, method, path, body, compare, drop }) => {
  const text = typeof body === 'string' ? body : undefined;
  const value = typeof body === 'object' && !Buffer.isBuffer(body) ? body : undefined;
  return { name, method, path, text, value, compare, isPartial: drop !== undefined };
});
process.stdout.write(JSON.stringify(requests));
