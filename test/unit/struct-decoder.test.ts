import assert from "node:assert/strict";
import { test } from "node:test";
import { RegisterResourceResponse } from "@pulumi/pulumi/proto/resource_pb";
import fc from "fast-check";
import { Struct } from "google-protobuf/google/protobuf/struct_pb";
import { installStructDecoder } from "../../lib/struct-decoder";

const original = Struct.deserializeBinaryFromReader;

/** What a caller can see of a decoded message. */
function decode(bytes) {
  const struct = Struct.deserializeBinary(bytes);
  return [struct.toJavaScript(), struct.serializeBinary(), struct.clone().toJavaScript()];
}

function assertSameResult(bytes) {
  Struct.deserializeBinaryFromReader = original;
  const expected = decode(bytes);
  installStructDecoder();
  assert.deepEqual(decode(bytes), expected);
}

test("Any JSON value is decoded as google-protobuf decodes it", () => {
  const values = fc.jsonValue({ stringUnit: "grapheme", depthSize: "medium" });
  fc.assert(
    fc.property(values, (value) => assertSameResult(Struct.fromJavaScript({ value }).serializeBinary())),
    { seed: 1, numRuns: 200 },
  );
});

const entry = (...bytes) => [0x0a, bytes.length, ...bytes];
const key = [0x0a, 1, 0x61];
const bool = (bit) => [0x12, 2, 0x20, bit];
const unknownField = [0x48, 7];

for (const [title, bytes] of Object.entries({
  "a value before its key": entry(...bool(1), ...key),
  "an omitted key": entry(...bool(1)),
  "a repeated key": [...entry(...key, ...bool(1)), ...entry(...key, ...bool(0))],
  "an unknown field": [...unknownField, ...entry(...key, ...bool(1))],
}))
  test(`A message with ${title} is decoded as google-protobuf decodes it`, () =>
    assertSameResult(Uint8Array.from(bytes)));

test("Pulumi's SDK uses the copy of google-protobuf that gets the decoder", (context) => {
  const decoder = context.mock.method(Struct, "deserializeBinaryFromReader");
  const response = new RegisterResourceResponse().setObject(Struct.fromJavaScript({ name: "it" }));
  RegisterResourceResponse.deserializeBinary(response.serializeBinary());
  assert.equal(decoder.mock.callCount(), 1);
});
