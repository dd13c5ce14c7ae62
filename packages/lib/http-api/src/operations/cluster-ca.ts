import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { flag, parameter } from '../description/parameters';

const state = json(
  schema.titled(
    'ClusterCA',
    schema.object({
      Pin: schema.described("The SHA-256 of the active CA's public key", schema.string),
      RetireAfter: schema.described(
        'When the former CAs can be retired; null if none is trusted',
        schema.nullable(schema.time),
      ),
    }),
  ),
);

export const clusterCa = operations(
  { limitedAs: 'none', tenancy: 'none', answeredBy: 'servers', dc: false, hasHistory: false } as const,
  {
    'PUT /v1/operator/cluster-ca/rotate': {
      summary: "Replaces the CA of the agents' certificates in all datacenters",
      needs: ['acl:write'],
      query: [parameter('force', 'Ends the trust in all former CAs, so that client agents must join again', flag)],
      answer: state,
    },
    'PUT /v1/operator/cluster-ca/retire': {
      summary: "Ends the trust in the former CAs of the agents' certificates, unless an agent may still need them",
      needs: ['acl:write'],
      answer: state,
    },
  },
);
