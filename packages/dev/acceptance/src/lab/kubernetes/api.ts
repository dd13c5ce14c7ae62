import { request } from 'node:http';

/** Requests to the API server of a cluster, as its administrator. */
export class KubernetesApi {
  /** `kubectl proxy` listens on the socket. */
  constructor(private readonly socketPath: string) {}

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

  private ask<T>(method: string, path: string, body?: object, type = 'application/json'): Promise<T> {
    const headers = { 'content-type': type };
    return new Promise((resolve, reject) => {
      const sent = request({ socketPath: this.socketPath, path, method, headers, agent: false }, (response) => {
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
