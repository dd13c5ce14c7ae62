import { settingIn } from '@tribune/http-api';
import { CommandError } from '../../../../errors/command-error';
import { parseJson, type Json, type JsonObject } from '../../../../json/exact-json';

/** `Proxy.Config` of a registration, of which these keys are about the start of Envoy. */
export class ProxySettings {
  constructor(private readonly config: JsonObject) {}

  text(name: string): string {
    const value = settingIn(this.config, name) ?? '';
    return typeof value === 'object' ? this.invalid(name, 'must be a text') : String(value);
  }

  texts(name: string): readonly string[] {
    const value = settingIn(this.config, name) ?? [];
    return Array.isArray(value) ? (value as readonly Json[]).map(String) : [this.text(name)];
  }

  /** Objects in JSON with commas between them. */
  objects(name: string): readonly JsonObject[] {
    return this.parsed(name, `[${this.text(name)}]`) as readonly JsonObject[];
  }

  object(name: string): JsonObject | undefined {
    const text = this.text(name);
    return text === '' ? undefined : (this.parsed(name, text) as JsonObject);
  }

  private parsed(name: string, text: string): Json {
    try {
      return parseJson(text);
    } catch (error) {
      return this.invalid(name, (error as Error).message);
    }
  }

  private invalid(name: string, reason: string): never {
    throw new CommandError(`Proxy.Config of the registration: ${name}: ${reason}`);
  }
}
