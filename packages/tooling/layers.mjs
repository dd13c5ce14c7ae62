/** The top-level folders of a package's `src`, from the highest layer to the lowest. The lint rule `layers` reads this. */
export const LAYERS = {
  'catalog-api': [['areas'], ['http'], ['watch']],
  launcher: [
    ['agent'],
    ['processes'],
    ['pieces'],
    ['node'],
    ['access', 'enrolment', 'rehearsal', 'remote-exec', 'snapshots', 'telemetry', 'watches', 'xds'],
    ['composition'],
    ['channel'],
    ['options'],
    ['components', 'host', 'supervisor'],
  ],
};
