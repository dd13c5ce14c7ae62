import { formOf, membersOf, bytes, list, optional, structure, texts } from '@tribune/consul-data/forms';
import * as api from '@tribune/http-api';
import { META, READ } from './read-options';

/** Consul's structures for events and distances. Records have the members that the HTTP API describes. */

export const eventFireRequest = structure({ ...texts('Datacenter', 'Name'), Payload: bytes, ...READ });

export const eventFireResponse = structure({ ...META });

export const coordinateValue = membersOf(api.coordinateRequest).Coord;

export const coordinateUpdateRequest = formOf(api.coordinateRequest);

export const coordinate = structure({ ...texts('Node', 'Segment', 'Partition'), Coord: coordinateValue });

export const indexedCoordinates = structure({ Coordinates: list(optional(coordinate)), ...META });
