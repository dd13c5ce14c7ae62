import { ClusterCaYears, withFederation } from '../outside-jest';

test("a federation rotates the cluster's CA without a failed request, starts after months, and survives a forced rotation", () =>
  withFederation({ seed: 1, hasClusterCa: true, hasPeer: false, servers: 1 }, async (federation) => {
    const years = new ClusterCaYears(federation);
    await years.rotate();
    await years.switchOff();
    await years.rotateByForce();
  }));
