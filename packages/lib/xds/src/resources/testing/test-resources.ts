import type { TestMesh } from '@tribune/mesh/testing';
import { certificatesNeeded } from '../certificates';
import { resourcesOf, type Resources } from '../resources';

const LEAF = { certificate: '<certificate>', privateKey: '<key>' };

/** The configuration of a proxy of a test mesh. Certificates are words. */
export function testResources(mesh: TestMesh, id: string): Resources {
  const state = mesh.state(id);
  return resourcesOf(state, new Map(certificatesNeeded(state).map(({ service }) => [service, LEAF])));
}
