import assert from "node:assert/strict";
import { test } from "node:test";
import { programs, python, skip } from "./python";

/** Serves one request with a stub of uWSGI, whose chunks are Python expressions; prints status and response. */
async function serve(
  chunks: string,
  headers = '{"HTTP_TRANSFER_ENCODING": "chunked"}',
  options = "",
): Promise<string> {
  const script = `
import io, sys, types
def echo(environ, start_response):
    start_response("200 OK", [])
    body = environ["wsgi.input"].read(int(environ.get("CONTENT_LENGTH", 0)))
    return [b"%d %s" % (len(body), body[-4:])]
chunks = iter(${chunks})
def chunked_read():
    if (chunk := next(chunks, None)) is None:
        raise OSError("unable to receive chunked part")
    return chunk
sys.modules["uwsgi"] = types.SimpleNamespace(opt={"application": b"__main__:echo=", ${options}}, chunked_read=chunked_read)
sys.modules["auth_middleware"] = types.SimpleNamespace()
sys.path.append("${programs}")
import wsgi_loader
wsgi_loader.MAX_BODY = 3_000_000
environ = {"wsgi.input": io.BytesIO(b"sized"), **${headers}}
print(b"".join(wsgi_loader.application(environ, lambda status, _: print(status, end=": "))).decode())`;
  const { stdout, stderr } = await python(["-c", script]);
  assert.equal(stderr, "");
  return stdout.trim();
}

test(
  "a chunked body reaches the API with its length, also one that is spooled to disk",
  { skip },
  async () => {
    assert.equal(await serve('[b"ab", b"cd", b""]'), "200 OK: 4 abcd");
    assert.equal(await serve('[b"x" * 2_000_000, b"last", b""]'), "200 OK: 2000004 last");
  },
);

test("a body with Content-Length is left alone", { skip }, async () => {
  assert.equal(await serve("[]", '{"CONTENT_LENGTH": "5"}'), "200 OK: 5 ized");
});

test("a truncated or endless body does not reach the API", { skip }, async () => {
  assert.match(await serve('[b"ab"]'), /^400 /);
  assert.match(await serve('lambda: b"x" * 65536, None'), /^413 /);
});

test("an API that streams uploads itself still gets chunked JSON with its length", { skip }, async () => {
  const served = (type) =>
    serve(
      '[b"{}", b""]',
      `{"HTTP_TRANSFER_ENCODING": "chunked", "CONTENT_TYPE": "${type}"}`,
      '"reads-chunks": b"true"',
    );
  assert.equal(await served("application/json"), "200 OK: 2 {}");
  assert.equal(await served("application/octet-stream"), "200 OK: 0");
});
