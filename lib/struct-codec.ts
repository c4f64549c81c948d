import type { BinaryReader, BinaryWriter } from "google-protobuf";
import { type JavaScriptValue, Struct, Value } from "google-protobuf/google/protobuf/struct_pb";

type Fields = Record<string, JavaScriptValue>;

/** Field numbers of struct.proto. */
const inValue = { null: 1, number: 2, string: 3, bool: 4, struct: 5, list: 6 };
const inEntry = { key: 1, value: 2 };
const repeated = 1;

/**
 * Makes Pulumi's SDK convert resource properties directly between JavaScript values and bytes. google-protobuf 3.21 builds a message
 * for each value, and walks a whole subtree whenever it attaches one.
 */
export function installStructCodec(): void {
  const { getFieldsMap, toJavaScript } = Struct.prototype;
  const held = new WeakMap<Struct, Fields>();
  const hold = (struct: Struct, fields: Fields): Struct => {
    held.set(struct, fields);
    return struct;
  };
  Struct.fromJavaScript = (fields) => hold(new Struct(), fields);
  Struct.deserializeBinaryFromReader = (struct, reader) => hold(struct, readStruct(reader));
  Struct.serializeBinaryToWriter = (struct, writer) => writeStruct(struct.toJavaScript(), writer);
  Struct.prototype.toJavaScript = function () {
    return held.get(this) ?? toJavaScript.call(this);
  };
  // The messages are built only for a caller that asks for them.
  Struct.prototype.getFieldsMap = function () {
    const map = getFieldsMap.call(this);
    for (const [key, value] of Object.entries(held.get(this) ?? {}))
      map.set(key, Value.fromJavaScript(value));
    held.delete(this);
    return map;
  };
}

function readMessage<Result>(reader: BinaryReader, read: (reader: BinaryReader) => Result): Result {
  let result!: Result;
  reader.readMessage({}, () => (result = read(reader)));
  return result;
}

function readRepeated<Item>(reader: BinaryReader, read: (reader: BinaryReader) => Item): Item[] {
  const items: Item[] = [];
  while (reader.nextField())
    if (reader.getFieldNumber() === repeated) items.push(readMessage(reader, read));
    else reader.skipField();
  return items;
}

/** Go writes the keys in random order. Content hashes need google-protobuf's, which is sorted. */
const readStruct = (reader: BinaryReader): Fields =>
  Object.fromEntries(readRepeated(reader, readEntry).sort(([a], [b]) => Number(a > b) - Number(a < b)));

const readList = (reader: BinaryReader): JavaScriptValue[] => readRepeated(reader, readValue);

function readEntry(reader: BinaryReader): [string, JavaScriptValue] {
  const entry: [string, JavaScriptValue] = ["", null];
  while (reader.nextField()) {
    const field = reader.getFieldNumber();
    if (field === inEntry.key) entry[0] = reader.readString();
    else if (field === inEntry.value) entry[1] = readMessage(reader, readValue);
    else reader.skipField();
  }
  return entry;
}

function readValue(reader: BinaryReader): JavaScriptValue {
  let value: JavaScriptValue = null;
  while (reader.nextField()) {
    const field = reader.getFieldNumber();
    if (field === inValue.string) value = reader.readString();
    else if (field === inValue.struct) value = readMessage(reader, readStruct);
    else if (field === inValue.list) value = readMessage(reader, readList);
    else if (field === inValue.number) value = reader.readDouble();
    else if (field === inValue.bool) value = reader.readBool();
    else reader.skipField();
  }
  return value;
}

function writeStruct(fields: Fields, writer: BinaryWriter): void {
  for (const entry of Object.entries(fields)) writer.writeMessage(repeated, entry, writeEntry);
}

function writeEntry([key, value]: [string, JavaScriptValue], writer: BinaryWriter): void {
  writer.writeString(inEntry.key, key);
  writer.writeMessage(inEntry.value, { value }, writeValue);
}

function writeList(list: JavaScriptValue[], writer: BinaryWriter): void {
  for (const value of list) writer.writeMessage(repeated, { value }, writeValue);
}

/** The value is wrapped, because `writeMessage` omits null. */
function writeValue({ value }: { value: JavaScriptValue }, writer: BinaryWriter): void {
  if (typeof value === "string") writer.writeString(inValue.string, value);
  else if (typeof value === "number") writer.writeDouble(inValue.number, value);
  else if (typeof value === "boolean") writer.writeBool(inValue.bool, value);
  else if (value === null) writer.writeEnum(inValue.null, 0);
  else if (Array.isArray(value)) writer.writeMessage(inValue.list, value, writeList);
  else writer.writeMessage(inValue.struct, value, writeStruct);
}
