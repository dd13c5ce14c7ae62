import { casOf, equalsIn } from '../../../api/original';
import { call } from '../../../api/request';
import { useAnswer } from '../../../live/answers';
import type { Kind } from '../kind';
import type { Policy } from '../objects';

const writable = ({ Name, Description, Rules, Datacenters }: Policy) => ({ Name, Description, Rules, Datacenters });

const indexOf = (seen: Policy): Promise<number> =>
  casOf<Policy>(seen.ModifyIndex, {
    noun: 'policy',
    read: (dc) => call('GET /v1/acl/policy/{id}', { id: seen.ID, dc }),
    isSeen: equalsIn(writable, seen),
  });

export const POLICY: Kind<Policy, Omit<Policy, 'Rules'>> = {
  place: 'policies',
  title: 'Policies',
  noun: 'policy',
  useAll: (options) => useAnswer('GET /v1/acl/policies', {}, options).value,
  useOne: (id) => useAnswer('GET /v1/acl/policy/{id}', id === undefined ? undefined : { id: id }).value,
  create: (given) => call('PUT /v1/acl/policy', {}, writable(given)),
  change: async (given, seen) =>
    call('PUT /v1/acl/policy/{id}', { id: given.ID, cas: await indexOf(seen) }, writable(given)),
  remove: async (seen) => call('DELETE /v1/acl/policy/{id}', { id: seen.ID, cas: await indexOf(seen) }),
  idOf: ({ ID }) => ID,
  nameOf: ({ Name }) => Name,
  blank: (like) => ({
    ...{ ID: '', Name: like ? `${like.Name.replace(/\W+/g, '-')}-copy` : '', Description: like?.Description ?? '' },
    ...{ Rules: like?.Rules ?? '', ModifyIndex: 0 },
    ...(like?.Datacenters && { Datacenters: like.Datacenters }),
  }),
};
