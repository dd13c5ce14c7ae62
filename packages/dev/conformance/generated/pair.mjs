// Consul and Tribune side by side, with ACLs that deny by default.
import { runStep, waitReady } from '../diff-http.mjs';
import { startAgent } from '../lib/agents.mjs';
import { compareValues, brief } from '../lib/compare.mjs';
import { exchange } from '../lib/http.mjs';
import { Side } from '../lib/normalize.mjs';

export const MANAGEMENT = '0e9f3c1a-7b52-4d68-a1c4-5f2e8d7b9a30';
const acl = { enabled: true, default_policy: 'deny', tokens: { initial_management: MANAGEMENT, agent: MANAGEMENT } };
/** A write that changes nothing keeps its index in Tribune, and the other member is from Consul 2. */
const UNCOMPARED = /\.(ModifyIndex|AutoPortVirtualIPs)$/;

/**
 * @typedef {{ line: string, body?: unknown, token?: string, capture?: Record<string, string> }} Request `line` is like `GET /v1/kv/a`.
 * @typedef {{ name: string, differences: string[] }} Result
 */

export class Pair {
  /** @param {[string, string]} programs Consul, then Tribune */
  constructor(programs) {
    this.agents = programs.map((bin, at) =>
      startAgent({
        bin,
        profile: 'peering',
        base: 21_500 + 1_000 * at,
        label: 'ab'[at],
        settings: { acl, log_level: 'warn' },
      }),
    );
    this.sides = this.agents.map(({ http, ports }, at) => {
      const side = new Side('AB'[at], http);
      for (const [name, port] of Object.entries(ports)) side.setPort(port, name);
      return side;
    });
  }

  async start() {
    await Promise.all(this.sides.map((side) => waitReady(side, 'acl')));
    this.description = JSON.parse((await exchange(this.sides[1].base, { path: '/v1/openapi.json' })).body);
  }

  stop() {
    return Promise.all(this.agents.map((agent) => agent.stop()));
  }

  /** Returns the normalized responses of both. @param {Request} request */
  ask({ line, token = MANAGEMENT, ...rest }) {
    const [method, path] = line.split(' ');
    const step = { method, path, headers: { 'X-Consul-Token': token }, ...rest };
    return Promise.all(this.sides.map((side) => runStep(step, side)));
  }

  /** Sends all requests, and returns the differences of the first one that has any. @param {Request[]} requests */
  async compare(requests) {
    const found = [];
    for (const request of requests) found.push(differencesOf(request, await this.ask(request)));
    return found.find(({ length }) => length > 0) ?? [];
  }
}

const shown = ({ status, error, text, json }) => `${status ?? error} ${brief(text ?? json ?? '').replace(/\s+/g, ' ')}`;

export const statusDifferences = ({ line }, [consul, tribune]) =>
  consul.status === tribune.status ? [] : [`${line}: Consul ${shown(consul)}; Tribune ${shown(tribune)}`];

/** Compares the statuses, and the JSON of a success. */
export function differencesOf(request, [consul, tribune]) {
  if (consul.status !== 200 || tribune.status !== 200) return statusDifferences(request, [consul, tribune]);
  return compareValues(consul.json, tribune.json)
    .filter(({ at }) => !UNCOMPARED.test(at))
    .map(({ at, a, b }) => `${request.line} ${at}: Consul ${a}; Tribune ${b}`);
}

/** @type {<T>(items: readonly T[]) => [T, T][]} */
export const pairsOf = (items) => items.flatMap((first, at) => items.slice(at + 1).map((second) => [first, second]));
