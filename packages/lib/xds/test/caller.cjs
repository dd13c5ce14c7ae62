// A gRPC client without a proxy. Each line of its input is a number of calls; it answers with how many each port got, as JSON.
const { createInterface } = require('node:readline');
const { Client, credentials } = require('@grpc/grpc-js');
require('@grpc/grpc-js-xds').register();

const client = new Client(process.argv[2], credentials.createInsecure());
const asIs = (bytes) => bytes;

const call = () =>
  new Promise((resolve) => {
    const deadline = Date.now() + 10_000;
    const made = client.makeUnaryRequest(
      '/grpc.health.v1.Health/Check',
      asIs,
      asIs,
      Buffer.alloc(0),
      { deadline },
      (error) => resolve(error ? error.message : made.getPeer().split(':').pop()),
    );
  });

void (async () => {
  for await (const line of createInterface({ input: process.stdin })) {
    const counts = {};
    for (let left = Number(line); left > 0; left--) {
      const port = await call();
      counts[port] = (counts[port] ?? 0) + 1;
    }
    console.log(JSON.stringify(counts));
  }
  process.exit(0);
})();
