import type { HttpClient } from '@tribune/agent-client/http-client';
import type { Address } from '@tribune/http-api';
import { addressOf } from '@tribune/http-api/address';
import { z } from 'zod';
import { done, listed } from './reply';
import { name, tool } from './tool';

const reason = name('Why. It stands in the history of the change');
const node = name('The name of the node');
const service = name('The id of the instance on the node');

const drain = tool({
  name: 'drain',
  title: 'Stops or resumes new requests to an instance',
  about:
    'Drains a service instance, or a node with everything on it: it gets no new requests and stays registered. Can be taken back with `enable: false`.',
  changes: 'drain',
  input: {
    node,
    service: service.optional().describe('The id of the instance. Without it, the whole node is meant'),
    enable: z.boolean().describe('false ends draining'),
    until: name('When the drain expires: 30m, or 2026-01-31T18:00:00Z').optional(),
    reason,
  },
  async run(given, client) {
    const address =
      given.service === undefined
        ? addressOf('PUT /v1/catalog/node/{node}', { node: given.node })
        : addressOf('PUT /v1/catalog/instance/{node}/{service}', { node: given.node, service: given.service });
    const details = given.enable ? { Reason: given.reason, DrainUntil: given.until } : {};
    await change(client, address, given.reason, { Drain: given.enable, ...details });
    return done(given.enable ? 'It gets no new requests any more.' : 'It gets requests again.');
  },
});

const WEIGHT_MAX = 65_535;

const weight = tool({
  name: 'set_weight',
  title: 'Sets how many requests an instance gets',
  about: 'Sets the weight of a service instance, in the place of the registered one, or returns to that.',
  changes: 'weight',
  input: {
    node,
    service,
    weight: z.number().int().min(0).max(WEIGHT_MAX).nullable().describe('null: the registered weight'),
    reason,
  },
  async run(given, client) {
    const address = addressOf('PUT /v1/catalog/instance/{node}/{service}', {
      node: given.node,
      service: given.service,
    });
    await change(client, address, given.reason, { Weight: given.weight });
    return done(given.weight === null ? 'It has its registered weight again.' : `Its weight is ${given.weight}.`);
  },
});

const undo = tool({
  name: 'undo_key_change',
  title: 'Takes back a change of a key',
  about: 'Takes back one change of a key, and keeps later ones. `list_events` has the revisions.',
  changes: 'undo',
  input: {
    key: z.string().min(1).max(4_096),
    revision: z.number().int().min(1).optional().describe('Of the change. Default: the last one'),
    reason,
  },
  async run(given, client) {
    const address = addressOf('PUT /v1/kv/{key}', { key: given.key, undo: String(given.revision ?? 'last') });
    return listed('Answers', [JSON.parse((await change(client, address, given.reason)).toString())], '');
  },
});

async function change(client: HttpClient, address: Address, why: string, body?: object): Promise<Buffer> {
  const query = { ...address.query, message: `AI assistant: ${why.replace(/\s+/g, ' ')}` };
  return (await client.request({ ...address, query, body: body && JSON.stringify(body) })).body;
}

export const changes = [drain, weight, undo];
