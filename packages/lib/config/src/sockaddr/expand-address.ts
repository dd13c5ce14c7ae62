import { systemInterfaces } from './interfaces';
import { expandTemplate } from './template';

/** Fills in the addresses of this machine: `{{ GetPrivateIP }}:8443`. */
export const expandAddress = (text: string): string => expandTemplate(text, systemInterfaces);
