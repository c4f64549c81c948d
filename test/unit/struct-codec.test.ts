import assert from "node:assert/strict";
import { test } from "node:test";
import { RegisterResourceResponse } from "@pulumi/pulumi/proto/resource_pb";
import fc from "fast-check";
import { Struct, Value } from "google-protobuf/google/protobuf/struct_pb";
import { installStructCodec } from "../../lib/struct-codec";

const original = [{ ...Struct }, { ...Struct.prototype }];

function withCodec(work) {
  installStructCodec();
  try {
    return work();
  } finally {
    Object.assign(Struct, original[0]);
    Object.assign(Struct.prototype, original[1]);
  }
}

/** As text, because content hashes depend on the order of keys. */
const decode = (bytes) => JSON.stringify(Struct.deserializeBinary(bytes).toJavaScript());

function forAnyValue(check) {
  const values = fc.jsonValue({ stringUnit: "grapheme", depthSize: "medium" });
  fc.assert(
    fc.property(values, (value) => check({ value, another: 1 })),
    { seed: 1, numRuns: 200 },
  );
}

test("Any JSON value is encoded and decoded as by google-protobuf", () =>
  forAnyValue((fields) => {
    const encode = () => Struct.fromJavaScript(fields).serializeBinary();
    const [expected, bytes] = [decode(encode()), withCodec(encode)];
    assert.equal(decode(bytes), expected);
    assert.equal(
      withCodec(() => decode(bytes)),
      expected,
    );
  }));

test("A caller can read and change the messages of a Struct", () =>
  forAnyValue((fields) => {
    const change = () => {
      const struct = Struct.fromJavaScript(fields);
      struct.getFieldsMap().set("added", Value.fromJavaScript(struct.getFieldsMap().getLength()));
      return struct.serializeBinary();
    };
    assert.equal(decode(withCodec(change)), decode(change()));
  }));

const entry = (...bytes) => [0x0a, bytes.length, ...bytes];
const key = [0x0a, 1, 0x61];
const bool = (bit) => [0x12, 2, 0x20, bit];
const unknownField = [0x48, 7];

for (const [title, list] of Object.entries({
  "a value before its key": entry(...bool(1), ...key),
  "an omitted key": entry(...bool(1)),
  "a repeated key": [...entry(...key, ...bool(1)), ...entry(...key, ...bool(0))],
  "an unknown field": [...unknownField, ...entry(...key, ...bool(1))],
}))
  test(`A message with ${title} is decoded as google-protobuf decodes it`, () => {
    const bytes = Uint8Array.from(list);
    assert.equal(
      withCodec(() => decode(bytes)),
      decode(bytes),
    );
  });

test("Pulumi's SDK uses the copy of google-protobuf that gets the codec", (context) => {
  const decoder = context.mock.method(Struct, "deserializeBinaryFromReader");
  const response = new RegisterResourceResponse().setObject(Struct.fromJavaScript({ name: "it" }));
  RegisterResourceResponse.deserializeBinary(response.serializeBinary());
  assert.equal(decoder.mock.callCount(), 1);
});
