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
