import type { Coordinate } from '@tribune/protocol';
import type { CoordinateRow } from '@tribune/state-store';
import { localName, tenantOf } from '@tribune/tenancy';
import { tenantJson } from '../../tenant-json';

export function coordinateRowJson(row: CoordinateRow, hasTenants: boolean): Record<string, unknown> {
  return {
    Node: localName(row.node),
    Segment: row.segment,
    Partition: tenantJson(tenantOf(row.node), hasTenants).Partition,
    Coord: coordJson(row),
  };
}

export function coordJson({ vec, error, adjustment, height }: Coordinate): Record<string, unknown> {
  return { Vec: vec, Error: error, Adjustment: adjustment, Height: height };
}
