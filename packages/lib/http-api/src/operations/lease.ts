import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { parameter, READ, required } from '../description/parameters';

const leasedInstanceSchema = schema.titled(
  'LeasedInstance',
  schema.object(
    {
      ID: schema.string,
      Lease: schema.described('To renew, change or release the registration', schema.string),
      TTL: schema.string,
      Address: schema.string,
      Node: schema.string,
    },
    {
      MaintenanceReason: schema.described('A renewal has this while the instance is in maintenance', schema.string),
      ModifyIndex: schema.described('A renewal has this. If it falls, a restore has undone changes', schema.integer),
    },
  ),
);

const leaseRowSchema = schema.titled(
  'Lease',
  schema.object(
    {
      ID: schema.string,
      Service: schema.string,
      Address: schema.string,
      Port: schema.integer,
      TTL: schema.string,
      Draining: schema.described('Released: it gets no new requests, and is removed after its TTL', schema.boolean),
      CreateIndex: schema.integer,
      ModifyIndex: schema.integer,
    },
    { Partition: schema.string, Namespace: schema.string },
  ),
);

const LEASE = required(parameter('lease', 'As the registration has returned it'));
const answer = json(leasedInstanceSchema);

const COMMON = { answeredBy: 'servers' } as const;

export const lease = operations(COMMON, {
  'PUT /v1/lease/register': {
    summary: 'Registers an instance without an agent; it is removed when its lease is not renewed',
    needs: ['service:write'],
    mustBeAwaited: true,
    query: ['dc'],
    body: json(schema.record('LeaseRegistration')),
    answer,
  },
  'PUT /v1/lease/renew/{id}': {
    isRenewal: true,
    hasHistory: false,
    summary: 'Renews a lease. 404: it has expired, register again. 409: another process has taken the instance over',
    query: ['dc', LEASE],
    answer,
  },
  'PUT /v1/lease/release/{id}': {
    summary: 'Removes an instance, or drains it for a time first',
    query: [
      'dc',
      LEASE,
      parameter('drain', 'Removes it after this time, such as `10s`; until then it gets no new requests'),
    ],
    answer: json(schema.boolean),
  },
  'GET /v1/lease/list': {
    summary: 'Instances that belong to leases',
    needs: ['node:read', 'service:read'],
    query: [...READ, parameter('service', 'Only its instances')],
    answer: json(schema.list(leaseRowSchema)),
  },
});
