import { float64, list, optional, record, text } from '../type';
import { partitionField } from '../tenancy/fields';

const coord = record(
  'Coordinate',
  { Vec: list(float64), Error: float64, Adjustment: float64, Height: float64 },
  { goName: 'coordinate.Coordinate' },
);

/** The body of `PUT /v1/coordinate/update`. */
export const coordinateRequest = record('CoordinateUpdateRequest', {
  Datacenter: text,
  Node: text,
  Segment: text,
  Partition: partitionField('Node'),
  Coord: optional(coord),
  Token: text,
});
