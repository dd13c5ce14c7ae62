import {
  as,
  bool,
  index,
  int,
  list,
  map,
  nullable,
  omitEmpty,
  preset,
  record,
  text,
  unprinted,
  unselected,
  type Type,
} from '../type';

/** Raft indexes of the first and of the last write. */
export const indexes = { CreateIndex: as('createIndex', index), ModifyIndex: as('modifyIndex', index) };

export const locality = unselected(
  record('Locality', { Region: as('region', omitEmpty(text)), Zone: as('zone', omitEmpty(text)) }),
);
/** Consul's client library prints both members. */
export const clientLocality = {
  ...unselected(record('Locality', { Region: as('region', text), Zone: as('zone', text) })),
  printedSchema: locality.printedSchema,
};

export const addresses = map(record('ServiceAddress', { Address: as('address', text), Port: as('port', int) }));
export const weights = record('Weights', { Passing: as('passing', int), Warning: as('warning', int) });
/** Without weights, each instance counts as one. */
export const weightsOrDefault = {
  ...preset(nullable(weights), { passing: 1, warning: 1 }),
  printedSchema: weights.printedSchema,
};
export const ports = unselected(
  list(
    record('ServicePort', { Name: as('name', text), Port: as('port', int), Default: as('isDefault', bool) }),
    'structs.ServicePorts',
  ),
);

/** The cluster that a record was imported from. Those of the catalog are its own. */
export const noPeer: Type<string | undefined, string, string> = { ...text, print: () => '' };
export const peerName = unprinted(text);
