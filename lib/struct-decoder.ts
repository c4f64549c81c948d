import type { BinaryReader } from "google-protobuf";
import { ListValue, Struct, Value } from "google-protobuf/google/protobuf/struct_pb";

/**
 * Makes Pulumi's SDK decode resource properties in linear time. google-protobuf 3.21 walks a whole subtree whenever it is attached
 * to its parent, and its own decoder attaches each level after filling it, which is slow for deep objects such as CRDs. This one
 * attaches each level while it is still empty. It applies to the whole process, so only a program's entry point should call it.
 */
export function installStructDecoder(): void {
  Struct.deserializeBinaryFromReader = readStruct;
}

/** Calls the handler of each field of the current message. Handlers are keyed by the field numbers of struct.proto. */
function readFields(reader: BinaryReader, handlers: Record<number, () => void>): void {
  while (reader.nextField()) {
    const handler = handlers[reader.getFieldNumber()];
    if (handler) handler();
    else reader.skipField();
  }
}

function readStruct(struct: Struct, reader: BinaryReader): Struct {
  readFields(reader, { 1: () => reader.readMessage(struct, readEntry) });
  return struct;
}

function readEntry(struct: Struct, reader: BinaryReader): void {
  const value = new Value();
  let hasKey = false;
  readFields(reader, {
    1: () => {
      struct.getFieldsMap().set(reader.readString(), value);
      hasKey = true;
    },
    2: () => reader.readMessage(value, readValue),
  });
  // An encoder may omit the empty key.
  if (!hasKey) struct.getFieldsMap().set("", value);
}

function readValue(value: Value, reader: BinaryReader): void {
  readFields(reader, {
    1: () => value.setNullValue(reader.readEnum()),
    2: () => value.setNumberValue(reader.readDouble()),
    3: () => value.setStringValue(reader.readString()),
    4: () => value.setBoolValue(reader.readBool()),
    5: () => reader.readMessage(value.setStructValue(new Struct()).getStructValue(), readStruct),
    6: () => reader.readMessage(value.setListValue(new ListValue()).getListValue(), readList),
  });
}

function readList(list: ListValue, reader: BinaryReader): void {
  readFields(reader, { 1: () => reader.readMessage(list.addValues(new Value()), readValue) });
}
