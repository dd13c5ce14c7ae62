/**
 * A mesh to test with: what clients have registered, and the state of its proxies.
 * @packageDocumentation
 */
export { TestMesh } from './test-mesh';
