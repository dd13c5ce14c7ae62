#!/usr/bin/env node
// `npm start`: builds, then runs a development agent in this terminal. Arguments after `--` are passed to the agent.
import { request } from 'node:http';
import { interrupt, spawnAgent, onStop } from './lifeline.mjs';
import { setUpAgent } from './setup.mjs';
import { takenPorts } from './taken-ports.mjs';

const DEFAULT_PORTS = [8300, 8301, 8302, 8500, 8502, 8503, 8600];
const OTHER_PORTS =
  '-http-port=9500 -dns-port=9600 -grpc-port=9502 -grpc-tls-port=9503 -server-port=9300 -serf-lan-port=9301 -serf-wan-port=9302';

const NEXT_STEPS = `
The agent is up. Its web UI: http://127.0.0.1:8500/ui/
In another terminal, from this folder:

  curl -X PUT -d '{"Name":"web","Port":8080,"Check":{"HTTP":"http://127.0.0.1:8080/","Interval":"2s"}}' \\
       http://127.0.0.1:8500/v1/agent/service/register      # a service and its check
  curl 'http://127.0.0.1:8500/v1/health/service/web?pretty'  # found by HTTP
  dig @127.0.0.1 -p 8600 web.service.consul SRV               # found by DNS
  curl -X PUT -d 'blue' http://127.0.0.1:8500/v1/kv/app/color # configured
  node_modules/.bin/tribune kv get app/color                  # the same by command line
  node_modules/.bin/tribune members

README.md goes on from here. Ctrl-C stops the agent and removes its data.
`;

function leaderKnown() {
  return new Promise((resolve) => {
    const probe = request({ host: '127.0.0.1', port: 8500, path: '/v1/status/leader', timeout: 1000 }, (response) => {
      let body = '';
      response.on('data', (chunk) => (body += chunk));
      response.on('end', () => resolve(response.statusCode === 200 && body.trim() !== '""'));
    });
    probe.on('error', () => resolve(false));
    probe.end();
  });
}

async function printNextSteps() {
  while (agent.exitCode === null && !(await leaderKnown())) await new Promise((resolve) => setTimeout(resolve, 100));
  if (agent.exitCode === null) console.log(NEXT_STEPS);
}

/** The agent would find this out, too, but only after the build. */
async function requireFreePorts() {
  const taken = await takenPorts(DEFAULT_PORTS);
  if (taken.length === 0) return;
  console.error(`Another program, probably an agent of Tribune or Consul, already listens on 127.0.0.1:${taken.join(', :')}.
Stop it, or start this agent on other ports:

  npm start -- ${OTHER_PORTS}`);
  process.exit(1);
}

const hasDefaults = process.argv.length === 2;
if (hasDefaults) await requireFreePorts();
await setUpAgent();
const agent = spawnAgent(['-dev', ...process.argv.slice(2)], 'inherit');
onStop(() => interrupt(agent));
agent.on('exit', (code, signal) => process.exit(signal ? 1 : (code ?? 0)));
if (hasDefaults) void printNextSteps();
