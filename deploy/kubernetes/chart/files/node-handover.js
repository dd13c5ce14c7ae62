// Moves a data directory from a client pod to its successor, which runs on the same node at the same time.
//
// Both reach each other only through a Service that leads to the pods of the caller's own node, picking one at random.
// The successor asks for the data, and names a random ticket. The predecessor never sends data in a response: it makes a request of
// its own to that Service, with the ticket. So no other node gets the data, and no other node knows the ticket to send any.
const { spawn } = require('node:child_process');
const { randomUUID } = require('node:crypto');
const { once } = require('node:events');
const fs = require('node:fs');
const { createServer, request } = require('node:http');
const { join } = require('node:path');
const { pipeline } = require('node:stream/promises');
const { setTimeout: sleep } = require('node:timers/promises');

const [DONE, OFFERED, NOTHING, FAILED] = [200, 202, 404, 500];
const ATTEMPT_MS = 2_000;
const PAUSE_MS = 200;
const SEARCH_MS = 30_000;
const TRANSFER_MS = 30_000;
/** After so many responses in a row from a pod without data, the Service has no other pod. */
const MISSES_MAX = 32;
const CONNECTIONS_MAX = 64;

async function tar(args, connect) {
  const child = spawn('tar', args, { stdio: ['pipe', 'pipe', 'inherit'] });
  const [copy, exit] = await Promise.allSettled([connect(child), once(child, 'close')]);
  if (copy.reason || exit.value?.[0] !== 0) throw copy.reason ?? exit.reason ?? new Error('tar has failed');
}

exports.NodeHandover = class {
  /** It is defined while this pod accepts data. */
  #ticket;
  #arrival;
  /** It is defined while this pod offers data. */
  #owner;
  /** It stays true after a hand-over, since this pod takes over again if its successor fails. */
  #hasData = false;

  /** `service` has the `host` and `port` of the Service. */
  constructor({ service, node, directory }) {
    Object.assign(this, { service, node, directory });
  }

  async listen(port) {
    const server = createServer((incoming, response) => this.#onAsked(incoming, response));
    server.on('checkContinue', (incoming, response) => this.#onOffered(incoming, response));
    server.maxConnections = CONNECTIONS_MAX;
    await once(server.setTimeout(TRANSFER_MS).listen(port), 'listening');
    return server;
  }

  /** Resolves with the address of the predecessor that has filled the directory, if there is one. */
  async receive() {
    const ticket = (this.#ticket = randomUUID());
    let endMs = performance.now() + SEARCH_MS;
    let misses = 0;
    while (!this.#arrival && misses < MISSES_MAX && performance.now() < endMs) {
      const status = await this.#ask({ ticket });
      misses = status === NOTHING ? misses + 1 : 0;
      // There is a predecessor, but the Service may not lead to this pod yet.
      if (status === OFFERED) endMs = performance.now() + SEARCH_MS;
      await sleep(misses > 0 ? 0 : PAUSE_MS);
    }
    this.#ticket = undefined;
    if (!this.#arrival && misses < MISSES_MAX) throw new Error(`no data has arrived through ${this.service.host}:${this.service.port}`);
    return this.#arrival;
  }

  /** When a successor is there, `owner` is called once, with a function that sends the directory and returns the successor's address. */
  offer(owner) {
    this.#owner = owner;
    this.#hasData = owner !== undefined;
  }

  /** Resolves with whether the pod at this address still has the data. */
  async isKeptBy(host) {
    return (await this.#ask({}, host)) === OFFERED;
  }

  discard() {
    for (const name of fs.readdirSync(this.directory)) fs.rmSync(join(this.directory, name), { recursive: true });
  }

  /** Resolves with the status, if there is a response. */
  async #ask(headers, host) {
    const [response] = await once(this.#request(headers, host).end(), 'response').catch(() => []);
    return response?.resume().statusCode;
  }

  #request(headers, host = this.service.host) {
    const options = { method: 'POST', agent: false, timeout: ATTEMPT_MS, headers: { ...headers, node: this.node } };
    const outgoing = request({ host, port: this.service.port, ...options });
    // An attempt that fails is repeated by the successor.
    return outgoing.on('error', () => {}).on('timeout', () => outgoing.destroy(new Error('timeout')));
  }

  #onAsked({ headers: { ticket, node }, socket }, response) {
    if (!this.#hasData || node !== this.node) return response.writeHead(NOTHING).end();
    if (!this.#owner || !ticket) return response.writeHead(OFFERED).end();
    const outgoing = this.#request({ ticket, address: socket.localAddress, expect: '100-continue' });
    const successor = once(outgoing, 'response').then(([answer]) => answer.resume().statusCode === DONE && answer.headers.address, () => false);
    void successor.then(() => {
      outgoing.destroy();
      response.writeHead(OFFERED).end();
    });
    outgoing.once('continue', () => {
      const owner = this.#owner;
      this.#owner = undefined;
      outgoing.setTimeout(TRANSFER_MS);
      owner?.(async () => {
        await tar(['-cC', this.directory, '--', ...fs.readdirSync(this.directory)], ({ stdout }) => pipeline(stdout, outgoing));
        if (!(await successor)) throw new Error('the next pod has not confirmed the data');
        return successor;
      });
    });
  }

  #onOffered(incoming, response) {
    if (!this.#ticket || incoming.headers.ticket !== this.#ticket) return response.writeHead(NOTHING).end();
    this.#ticket = undefined;
    response.setHeader('address', incoming.socket.localAddress).writeContinue();
    this.#arrival = this.#unpack(incoming).then(() => incoming.headers.address);
    void this.#arrival.then(() => DONE, () => FAILED).then((status) => response.writeHead(status).end());
  }

  async #unpack(archive) {
    try {
      await tar(['-xC', this.directory, '--ignore-zeros'], ({ stdin }) => pipeline(archive, stdin));
    } catch (error) {
      this.discard();
      throw Object.assign(error, { isInterrupted: true });
    }
  }
};
