/** With the value `off`, no request goes to the default address of a cloud's metadata service. */
export const CLOUD_METADATA_VARIABLE = 'TRIBUNE_CLOUD_METADATA';
