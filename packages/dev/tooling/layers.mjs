/** The packages of the product, from the highest layer to the lowest. The lint rule `package-layers` reads this. */
export const PACKAGE_LAYERS = [
  ['cli', 'launcher', 'client', 'nestjs'],
  ['config', 'automation', 'enrolment', 'snapshots'],
  ['catalog-api', 'web-ui', 'dns-gateway', 'health-runner', 'xds', 'consul-rpc', 'federation'],
  [
    'raft-core',
    'gossip',
    'state-store',
    'replica',
    'journal',
    'acl',
    'config-entry',
    'mesh',
    'authority',
    'consul-data',
    'client-limits',
    'pipeline',
  ],
  ['protocol', 'model', 'cloud', 'telemetry', 'agent-client'],
  ['platform', 'formats', 'tenancy', 'http-api'],
];

/** These do not import each other. They speak through the interfaces of `protocol`. */
export const COMPONENTS = ['raft-core', 'gossip', 'catalog-api', 'dns-gateway', 'health-runner'];

/** The folders of a package's `src`, from the highest layer to the lowest. The lint rule `layers` reads this. */
export const LAYERS = {
  'catalog-api': [['http/areas'], ['http', 'grpc'], ['core'], ['core/watch'], ['wiring']],
  launcher: [
    ['agent'],
    ['processes'],
    ['pieces'],
    ['node'],
    ['access', 'rehearsal'],
    ['composition'],
    ['channel'],
    ['options'],
    ['components', 'host', 'supervisor'],
  ],
};

/** These top-level folders must not import each other. What both need belongs below them. */
export const SIBLINGS = { 'catalog-api': ['http', 'grpc'] };
