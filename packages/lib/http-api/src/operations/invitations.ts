import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { READ } from '../description/parameters';
import { invitationRequest } from '../requests/invitation';

const invitation = schema.titled(
  'Invitation',
  schema.object({
    ID: schema.string,
    Role: schema.oneOf('server', 'client'),
    NewDatacenter: schema.described('The datacenter that the server founds; empty if it joins this one', schema.string),
    ExpirationTime: schema.time,
    Uses: schema.integer,
    LastNode: schema.described('The node that has used it last; empty if none has', schema.string),
  }),
);

export const invitations = operations({ limitedAs: 'ACL', tenancy: 'none' } as const, {
  'GET /v1/acl/invitations': {
    summary: 'The invitations that have not expired, without their secrets',
    needs: ['acl:read'],
    query: READ,
    answer: json(schema.list(invitation)),
  },
  'PUT /v1/acl/invitation': {
    summary: 'Creates an invitation for `tribune cluster join`',
    needs: ['acl:write'],
    body: json(invitationRequest.schema()),
    answer: json(
      schema.object({
        ...schema.membersOf(invitation),
        Text: schema.described('What the machine needs to join. It is secret, and is shown only here', schema.string),
      }),
    ),
  },
  'DELETE /v1/acl/invitation/{id}': {
    summary: 'Revokes an invitation. Machines that have used it stay',
    needs: ['acl:write'],
    answer: json(schema.boolean),
  },
});
