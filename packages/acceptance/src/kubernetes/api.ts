import { Agent, request } from 'node:https';

/** Requests to the API server of a cluster, as its administrator. */
export class KubernetesApi {
  private readonly pool: Agent;

  constructor(
    private readonly host: string,
    ca: string,
    private readonly token: string,
  ) {
    this.pool = new Agent({ keepAlive: true, ca });
  }

  get<T>(path: string): Promise<T> {
    return this.ask('GET', path);
  }

  /** `path` is that of the list. */
  create<T = unknown>(path: string, object: object): Promise<T> {
    return this.ask('POST', path, object);
  }

  /** Changes the given fields. */
  change(path: string, fields: object): Promise<unknown> {
    return this.ask('PATCH', path, fields, 'application/merge-patch+json');
  }

  /** By default it does not wait for what runs. */
  delete(path: string, graceSeconds = 0): Promise<unknown> {
    return this.ask('DELETE', `${path}?gracePeriodSeconds=${graceSeconds}`);
  }

  close(): void {
    this.pool.destroy();
  }

  private ask<T>(method: string, path: string, body?: object, type = 'application/json'): Promise<T> {
    const headers = { authorization: `Bearer ${this.token}`, 'content-type': type };
    return new Promise((resolve, reject) => {
      const sent = request({ host: this.host, path, method, headers, agent: this.pool }, (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
        response.on('error', reject).on('end', () => {
          if (response.statusCode! < 300) resolve(JSON.parse(text) as T);
          else reject(new Error(`${method} ${path}: ${response.statusCode} ${text}`));
        });
      });
      sent.on('error', reject).end(body && JSON.stringify(body));
    });
  }
}
