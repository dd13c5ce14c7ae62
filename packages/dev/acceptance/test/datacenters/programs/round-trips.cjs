// Runs in a datacenter: compares reads through its server with reads that go to the other datacenter directly, and with plain
// round trips, in turn: first without other requests, then among many others.
//   node round-trips.cjs ECHO_HOST OWN_HTTP_HOST:PORT OTHER_HTTP_HOST:PORT COUNT
const { connect } = require('node:net');
const { Agent, get } = require('node:http');

const [echo, own, other, count] = process.argv.slice(2);
const keepAlive = new Agent({ keepAlive: true });
/** 200 reads per second. */
const OTHERS_EVERY_MS = 5;

const timed = async (run) => {
  const began = performance.now();
  await run();
  return performance.now() - began;
};

const read = (url) =>
  new Promise((resolve, reject) => {
    get(`http://${url}`, { agent: keepAlive }, (answer) => {
      if (answer.statusCode !== 200) reject(new Error(`${url}: ${answer.statusCode}`));
      answer.resume().once('end', resolve);
    }).once('error', reject);
  });

const median = (values) => values.sort((a, b) => a - b)[values.length >> 1];

async function main() {
  const socket = connect(7, echo).setNoDelay(true);
  const roundTrip = () => new Promise((resolve) => socket.write('x', () => socket.once('data', resolve)));
  const urls = {
    direct: `${other}/v1/kv/color?raw&stale`,
    passedOn: `${own}/v1/kv/color?raw&stale&dc=dc2`,
    ownDatacenter: `${own}/v1/kv/own?raw&stale`,
  };
  const medians = async () => {
    const times = { roundTrip: [], direct: [], passedOn: [], ownDatacenter: [] };
    for (let i = -20; i < Number(count); i++) {
      const round = { roundTrip: await timed(roundTrip) };
      for (const [name, url] of Object.entries(urls)) round[name] = await timed(() => read(url));
      // The first ones open connections and compile.
      if (i >= 0) for (const [name, ms] of Object.entries(round)) times[name].push(ms);
    }
    return Object.fromEntries(Object.entries(times).map(([name, all]) => [name, median(all)]));
  };
  const alone = await medians();
  // Processes that rest between two requests take longer for each of them.
  const others = setInterval(() => void read(urls.passedOn), OTHERS_EVERY_MS);
  const amongOthers = await medians();
  clearInterval(others);
  console.log(JSON.stringify({ alone, amongOthers }));
  process.exit(0);
}

void main();
