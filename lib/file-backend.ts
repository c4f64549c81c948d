/**
 * URL of the state in a folder. Pulumi writes the whole state before and after every step; without a file of metadata
 * beside it, and the two checksums in that, each write takes a tenth less.
 */
export const backendUrl = (folder: string): string => `file://${folder}?metadata=skip`;
