import { casOf, equalsIn } from '../../../api/original';
import { call } from '../../../api/request';
import { useAnswer } from '../../../live/answers';
import type { Kind } from '../kind';
import { privilegesOf, type Role } from '../objects';

const writable = (role: Role) => ({ Name: role.Name, Description: role.Description, ...privilegesOf(role) });

const indexOf = (seen: Role): Promise<number> =>
  casOf<Role>(seen.ModifyIndex, {
    noun: 'role',
    read: (dc) => call('GET /v1/acl/role/{id}', { id: seen.ID, dc }),
    isSeen: equalsIn(writable, seen),
  });

export const ROLE: Kind<Role> = {
  place: 'roles',
  title: 'Roles',
  noun: 'role',
  useAll: (options) => useAnswer('GET /v1/acl/roles', {}, options).value,
  useOne: (id) => useAnswer('GET /v1/acl/role/{id}', id === undefined ? undefined : { id: id }).value,
  create: (given) => call('PUT /v1/acl/role', {}, writable(given)),
  change: async (given, seen) =>
    call('PUT /v1/acl/role/{id}', { id: given.ID, cas: await indexOf(seen) }, writable(given)),
  remove: async (seen) => call('DELETE /v1/acl/role/{id}', { id: seen.ID, cas: await indexOf(seen) }),
  idOf: ({ ID }) => ID,
  nameOf: ({ Name }) => Name,
  blank: (like) => ({
    ...like,
    ...{ ID: '', Name: like ? `${like.Name}-copy` : '', Description: like?.Description ?? '', ModifyIndex: 0 },
  }),
};
