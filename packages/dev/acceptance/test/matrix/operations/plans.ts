import type { Subject } from '../fixture/subject';
import type { Sample } from './routes';

/** The restricted token may read the record of this directory. */
const parts = { name: 'web-plan' };

const holding = (list: string, object: (subject: Subject) => object): Sample => ({
  parts,
  body: (subject) => ({ [list]: [object(subject)] }),
});
const key = (end: string): Sample => holding('Keys', ({ name }) => ({ Key: name + end, Value: btoa('"planned"') }));
const entry = (Kind: string, end: string, members: object = {}): Sample =>
  holding('ConfigEntries', ({ name }) => ({ Kind, Name: name + end, ...members }));

/** A plan shows what it replaces, and why it does not fit. Each has one object, because one that is denied ends the plan. */
export const PLANS: readonly Sample[] = [
  ...['', '/canary', '/ruled', '/lock', '/applied'].map(key),
  ...['', '-called'].map((end) => entry('service-defaults', end, { Protocol: 'tcp' })),
  entry('service-resolver', '', { Redirect: { Service: 'pay' } }),
  entry('service-router', '', { Routes: [{ Destination: { Service: 'pay', ServiceSubset: 'none' } }] }),
  entry('ingress-gateway', '-in', { Listeners: [{ Port: 81, Protocol: 'grpc', Services: [{ Name: 'pay' }] }] }),
  entry('service-intentions', '', { Sources: [{ Name: '*', Action: 'deny' }] }),
  ...['Policies', 'Roles'].map((list) => holding(list, ({ name }) => ({ Name: name }))),
  holding('Queries', ({ name }) => ({ Name: name, Service: { Service: name } })),
  { query: 'prune', body: () => ({}) },
  { query: 'undo=last' },
];
