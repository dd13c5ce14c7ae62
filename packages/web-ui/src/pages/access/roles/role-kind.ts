import { call } from '../../../api/request';
import { useAnswer } from '../../../live/answers';
import type { Kind } from '../kind';
import { privilegesOf, type Role } from '../objects';

const writable = (role: Role) => ({ Name: role.Name, Description: role.Description, ...privilegesOf(role) });

export const ROLE: Kind<Role> = {
  place: 'roles',
  title: 'Roles',
  noun: 'role',
  useAll: (options) => useAnswer('GET /v1/acl/roles', {}, options).value,
  useOne: (id) => useAnswer('GET /v1/acl/role/{id}', id === undefined ? undefined : { id: id }).value,
  create: (given) => call('PUT /v1/acl/role', {}, writable(given)),
  change: (given) => call('PUT /v1/acl/role/{id}', { id: given.ID, cas: given.ModifyIndex }, writable(given)),
  remove: ({ ID, ModifyIndex }) => call('DELETE /v1/acl/role/{id}', { id: ID, cas: ModifyIndex }),
  idOf: ({ ID }) => ID,
  nameOf: ({ Name }) => Name,
  blank: (like) => ({
    ...like,
    ...{ ID: '', Name: like ? `${like.Name}-copy` : '', Description: like?.Description ?? '', ModifyIndex: 0 },
  }),
};
