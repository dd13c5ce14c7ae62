import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { parameter, READ } from '../description/parameters';
import { authorizeRequest, chosenAddressesRequest, intermediateRequest } from '../requests/connect';

const root = schema.object(
  {
    ID: schema.string,
    Name: schema.string,
    SerialNumber: schema.uint64,
    SigningKeyID: schema.string,
    ExternalTrustDomain: schema.string,
    NotBefore: schema.time,
    NotAfter: schema.time,
    RootCert: schema.string,
    IntermediateCerts: schema.nullable(schema.list(schema.string)),
    Active: schema.boolean,
    PrivateKeyType: schema.string,
    PrivateKeyBits: schema.integer,
    CreateIndex: schema.integer,
    ModifyIndex: schema.integer,
  },
  { DaysRemaining: schema.described('Whole days until `NotAfter`; negative when it has passed', schema.integer) },
);
const roots = json(
  schema.titled(
    'CertificateRoots',
    schema.object({ ActiveRootID: schema.string, TrustDomain: schema.string, Roots: schema.list(root) }),
  ),
);
const leaf = json(
  schema.object({
    SerialNumber: schema.string,
    CertPEM: schema.string,
    PrivateKeyPEM: schema.string,
    Service: schema.string,
    ServiceURI: schema.string,
    ValidAfter: schema.time,
    ValidBefore: schema.time,
    CreateIndex: schema.integer,
    ModifyIndex: schema.integer,
  }),
);
const configuration = schema.object(
  {},
  {
    Provider: schema.string,
    Config: schema.map(schema.any),
    State: schema.nullable(schema.map(schema.string)),
    ForceWithoutCrossSigning: schema.boolean,
    CreateIndex: schema.integer,
    ModifyIndex: schema.integer,
  },
);

export const connect = operations({
  'GET /v1/connect/ca/roots': {
    atAgent: 'replica',
    limitedAs: 'ConnectCA',
    tenancy: 'none',
    summary: 'The certificates that services of the mesh trust',
    query: [...READ, parameter('pem', 'Returns the certificates alone', schema.boolean)],
    answer: { ...roots, 'application/pem-certificate-chain': schema.string },
  },
  'GET /v1/agent/connect/ca/roots': {
    atAgent: 'replica',
    limitedAs: 'none',
    tenancy: 'none',
    summary: 'The same, from the cache of the agent',
    query: READ,
    answer: roots,
  },
  'GET /v1/agent/connect/ca/leaf/{service}': {
    limitedAs: 'none',
    answeredBy: 'agent',
    dc: true,
    summary: 'The certificate of a service',
    needs: ['service:write'],
    query: READ,
    answer: leaf,
  },
  'GET /v1/connect/ca/configuration': {
    atAgent: 'withoutAcls',
    limitedAs: 'ConnectCA',
    tenancy: 'none',
    summary: 'The configuration of the certificate authority (CA)',
    needs: ['operator:write'],
    answer: json(configuration),
  },
  'PUT /v1/connect/ca/configuration': {
    tenancy: 'none',
    summary: 'Sets the configuration of the certificate authority (CA)',
    needs: ['operator:write'],
    body: json(configuration),
  },
  'PUT /v1/internal/connect/intermediate': {
    summary: 'Signs the certificate authority of another datacenter',
    needs: ['acl:write'],
    query: ['dc'],
    body: json(intermediateRequest.schema()),
    answer: json(schema.object({ ClusterID: schema.string, Certificate: schema.string })),
  },
  'PUT /v1/internal/service-virtual-ip': {
    summary: 'Gives a service virtual addresses of your choice, in addition to its own',
    needs: ['mesh:write'],
    body: json(chosenAddressesRequest.schema()),
    answer: json(
      schema.object({
        Found: schema.boolean,
        UnassignedFrom: schema.nullable(
          schema.list(schema.object({ ServiceName: schema.object({ Name: schema.string }), Peer: schema.string })),
        ),
      }),
    ),
  },
  'GET /v1/connect/rejections': {
    atAgent: 'withoutAcls',
    summary: 'What Envoy proxies have rejected of their configuration, and why',
    needs: ['node:read', 'service:read'],
    query: READ,
    answer: json(
      schema.list(
        schema.object({
          Node: schema.string,
          ProxyID: schema.string,
          Proxy: schema.string,
          Resource: schema.string,
          Type: schema.string,
          Reason: schema.string,
        }),
      ),
    ),
  },
  'POST /v1/agent/connect/authorize': {
    atAgent: 'replica',
    limitedAs: 'none',
    hasHistory: false,
    summary: 'Whether a client with this certificate may connect to a service',
    needs: ['service:write'],
    body: json(authorizeRequest.schema()),
    answer: json(schema.object({ Authorized: schema.boolean, Reason: schema.string })),
  },
});
