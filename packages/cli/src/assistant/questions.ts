import { AI_ROLES, JOURNAL_KINDS } from '@tribune/http-api';
import { z } from 'zod';
import { listed } from './reply';
import { withSameFailuresJoined } from './same-failures';
import { name, tool } from './tool';

const EVENTS_MAX = 100;
const RESULTS_MAX = 50;
const NAMES = 'keys,services,nodes,metadata';
const HIDDEN = 'There can be more that the token may not read.';

const byHealth = <T extends { readonly ChecksCritical: number; readonly ChecksWarning: number }>(
  all: readonly T[],
): readonly T[] => all.toSorted((a, b) => b.ChecksCritical - a.ChecksCritical || b.ChecksWarning - a.ChecksWarning);

const services = tool({
  name: 'list_services',
  title: 'Services and their health',
  about:
    'Lists the services of the datacenter: how many instances are healthy, and why others are not. Those that fail come first. Services for AI assistants can be found by their role.',
  input: {
    contains: z.string().max(128).optional().describe('Only names that contain this text'),
    failing: z.boolean().optional().describe('Only services with instances that are not healthy'),
    role: z.enum(AI_ROLES).optional().describe('Only services that say that they are this'),
  },
  async run({ contains = '', failing = false, role }, client) {
    const filter = role && `Service.Meta["ai-role"] == "${role}"`;
    const all = await client.ask('GET /v1/internal/ui/services', { health: true, filter });
    const found = all.filter(
      ({ Name, ChecksCritical, ChecksWarning }) =>
        Name.toLowerCase().includes(contains.toLowerCase()) && (!failing || ChecksCritical + ChecksWarning > 0),
    );
    const rows = byHealth(found).map(({ Name, Kind, Tags, Instances, InstanceCount, Reason }) => ({
      ...{ Name, Kind, Tags: Tags?.length ? Tags : undefined },
      ...{ Instances: Instances ?? InstanceCount, Reason },
    }));
    const hint = failing ? 'Ask with `contains`.' : 'Ask with `contains` or `failing`.';
    const joined = contains === '' ? withSameFailuresJoined(rows) : rows;
    if (joined.length === rows.length) return listed('Services', rows, hint);
    return listed('Rows', joined, hint, [`Services: ${rows.length}. Those with the same failure share a row.`]);
  },
});

const explanation = tool({
  name: 'explain_health',
  title: 'Why instances are or are not in responses',
  about:
    'Lists all instances of a service, shows whether HTTP, gRPC and DNS return them, and if not, why: the failing check with its output, a failed node, maintenance.',
  input: { service: name('The name of the service') },
  async run({ service }, client) {
    const { Instances, ResultsFilteredByACLs } = await client.ask('GET /v1/health/service/{service}', {
      service,
      explain: true,
    });
    const missingFirst = Instances.toSorted((a, b) => b.Reasons.length - a.Reasons.length);
    const remarks = ResultsFilteredByACLs ? [HIDDEN] : [];
    return listed('Instances', missingFirst, 'Instances that are missing in answers come first.', remarks);
  },
});

const events = tool({
  name: 'list_events',
  title: 'What has changed, and who did it',
  about:
    'Lists changes of health, services, nodes, keys, configuration and access, the newest first, with their author and reason.',
  input: {
    subject: name('Such as `service/web`, `node/n1`, `key/app/color`, or `key/app/` for all keys below').optional(),
    kind: z.enum(JOURNAL_KINDS).optional(),
    by: name('Part of the author: a token, an agent or an address').optional(),
    since: name('A time such as 2026-01-31T18:00:00Z, or how long ago: 2h, 7d').optional(),
    until: name('Only earlier changes: a time, or how long ago').optional(),
    limit: z.number().int().min(1).max(EVENTS_MAX).default(20),
  },
  async run({ kind, ...query }, client) {
    const page = await client.ask('GET /v1/events', { ...query, kind: kind && [kind] });
    const remarks = [
      ...(page.Next === undefined ? [] : ['There are earlier ones: ask with `until`.']),
      ...(page.CompleteSince === undefined ? [] : [`Changes before ${page.CompleteSince} are not known.`]),
    ];
    return listed('Changes', page.Events, 'Ask with a smaller `limit`, or with `until`.', remarks);
  },
});

const search = tool({
  name: 'search',
  title: 'Searches for a string',
  about:
    'Searches for a string in names of services, nodes and keys, in tags, addresses, metadata and check outputs. Values of keys are not searched.',
  input: { text: z.string().min(1).max(128).describe('One line, case-insensitive') },
  async run({ text }, client) {
    const page = await client.ask('GET /v1/search', { q: text, in: `${NAMES},outputs`, limit: RESULTS_MAX });
    const remarks = [
      ...(page.Cursor === '' ? [] : ['There are more: ask for a longer text.']),
      ...(page.ResultsFilteredByACLs ? [HIDDEN] : []),
    ];
    return listed('Results', page.Results, 'Ask for a longer text.', remarks);
  },
});

const permission = tool({
  name: 'explain_permission',
  title: 'Why something is allowed or not',
  about:
    'Tells whether the access token of this conversation may do something, and which rule of which policy decides.',
  input: {
    resource: name('Such as `key`, `service` or `node`'),
    permission: z.enum(['read', 'write', 'list']),
    name: name('The key, service or other name that it is about').optional(),
  },
  async run(query, client) {
    return listed('Decisions', [await client.ask('GET /v1/acl/explain', query)], '');
  },
});

/** They change nothing. */
export const questions = [services, explanation, events, search, permission];
