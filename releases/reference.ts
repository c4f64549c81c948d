/* Image references as the kubelet parses them: https://pkg.go.dev/github.com/distribution/reference */

const host = String.raw`([a-zA-Z0-9]+((-+|\.)[a-zA-Z0-9]+)*|\[[0-9a-fA-F:]+\])(:\d+)?`;
const segment = String.raw`[a-z0-9]+((\.|__?|-+)[a-z0-9]+)*`;
const tag = String.raw`\w[\w.-]{0,127}`;
const digest = "sha(256:[0-9a-f]{64}|384:[0-9a-f]{96}|512:[0-9a-f]{128})";

const reference = new RegExp(`^(${host}/)?${segment}(/${segment})*(:${tag})?(@(${digest}))?$`);

export const isImageReference = (text: string): boolean => reference.test(text);
